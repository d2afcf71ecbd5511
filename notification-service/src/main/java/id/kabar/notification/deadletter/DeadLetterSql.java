package id.kabar.notification.deadletter;

/** The statements of {@link DeadLetterQueries}. */
final class DeadLetterSql {

  /** A dead letter with what the ledger and the settings allow to be done with it. */
  private static final String LETTERS =
      """
      select *,
             case when redrives_automatically then last_failed_at + least(
                 cast(:pause as interval) * (power(2, least(redrives, 20)) - 1), cast(:maxPause as interval))
             end as next_retry_at,
             case when quarantined and obstacle is null then 'TOO_MANY_REPLAYS' else obstacle end as refusal
      from (
          select d.id, d.event_id, d.order_id, d.cause, d.detail, d.state, d.attempts, d.replays, d.redrives,
                 d.first_failed_at, d.last_failed_at, d.headers, p.type,
                 d.origin_topic, coalesce(d.origin_partition, 0) as origin_partition,
                 coalesce(d.origin_offset, 0) as origin_offset, d.origin_at,
                 d.state = 'OPEN' and d.replays >= :maxReplays as quarantined,
                 case when d.cause in ('BOUNCED', 'NOT_SENT_BY_PROVIDER') and d.state = 'OPEN' and is_resent(d.event_id)
                          then 'ALREADY_RESENT'
                      when d.cause = 'BOUNCED' and d.state = 'OPEN' then 'ADDRESS_REFUSED'
                      when d.cause = 'NOT_SENT_BY_PROVIDER' and d.state = 'OPEN' then null
                      when p.state = 'SENT' and d.state in ('OPEN', 'REPLAYED') then 'ALREADY_SENT'
                      when d.state = 'REPLAYED' then 'ON_ITS_WAY'
                      when d.state <> 'OPEN' then 'NOT_OPEN'
                      when p.unknown_since <= now() - coalesce(
                          cast(cast(:keyWindows as json) ->> coalesce(p.unknown_provider, '') as interval), '0')
                          then 'OUTCOME_UNKNOWN'
                 end as obstacle
          from dead_letter d
          left join lateral (select * from processed_event where event_id = d.event_id offset 0) p on true
      ) letter, lateral (
          select state = 'OPEN' and cause = 'PROVIDER_UNAVAILABLE' and obstacle is null
                 and event_id is not null and redrives < :rounds as redrives_automatically
      ) redrive
      """;

  private static final String MATCHES =
      """
      where (cast(:cause as text) is null or cause = :cause)
        and (cast(:state as text) is null or state = :state)
        and (cast(:orderId as uuid) is null or order_id = :orderId)
        and (cast(:since as timestamptz) is null or last_failed_at >= :since)
        and (cast(:until as timestamptz) is null or last_failed_at < :until)
        and (cast(:wanted as bigint[]) is null or id = any(cast(:wanted as bigint[])))
      """;

  static final String NEWEST =
      LETTERS
          + MATCHES
          + "and (cast(:before as bigint) is null or id < :before) order by id desc limit :limit";

  static final String OLDEST = LETTERS + MATCHES + "order by last_failed_at, id limit :limit";

  static final String COUNT = "select count(*) from dead_letter " + MATCHES;

  static final String FIND = LETTERS + "where id = :id";

  static final String OF_ORDER =
      LETTERS + "where order_id = :order or event_id = any(:events) order by id";

  /** A probe is needed only if no other email is due. */
  static final String DUE_FOR_REDRIVE =
      "select id from ("
          + LETTERS
          + """
          ) candidate
          where redrives_automatically
            and next_retry_at <= now()
            and (not :probe or not exists (select from inbox where due_at <= now()))
          order by :probe and attempts > 0, last_failed_at, id
          limit :limit
          """;

  static final String CONTENT =
      "select record_key, payload, headers from dead_letter where id = :id";

  static final String CAUSES =
      "select cause, state, count(*) as letters from dead_letter group by cause, state order by cause, state";

  /** Attempts belong to the event, or to the dead letter if its record is unreadable. */
  static final String ATTEMPTS =
      """
      select number, at, cause, detail, provider, provider_status, outcome_unknown
      from attempt
      where event_id = (select event_id from dead_letter where id = :id)
         or letter_id = :id
      order by at, number
      """;

  static final String ACTIONS =
      """
      select * from (
          select at, operator, action, reason, job_id as job
          from dead_letter_audit
          where letter_id = :id and at <= now()
          order by at desc
          limit 200
      ) latest
      order by at
      """;

  private DeadLetterSql() {}
}
