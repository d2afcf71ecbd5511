package id.kabar.notification.deadletter;

/** The statements of {@link Letters}. */
final class LetterSql {

  /**
   * A letter together with what became of its event. An attempt of unknown outcome, longer ago than
   * the provider remembers keys, is repeated by nobody but a person with a reason.
   */
  private static final String LETTERS =
      """
      select *,
             obstacle is null and cause = 'PROVIDER_UNAVAILABLE' and event_id is not null and redrives < :rounds
               as redrives_itself,
             case when quarantined and obstacle is null then 'TOO_MANY_REPLAYS' else obstacle end as refusal
      from (
          select d.id, d.event_id, d.order_id, d.cause, d.detail, d.state, d.attempts, d.replays, d.redrives,
                 d.first_failed_at, d.last_failed_at,
                 d.origin_topic, coalesce(d.origin_partition, 0) as origin_partition,
                 coalesce(d.origin_offset, 0) as origin_offset, d.origin_at,
                 d.state = 'OPEN' and d.replays >= :maxReplays as quarantined,
                 case when d.cause = 'BOUNCED' and d.state = 'OPEN' then 'ADDRESS_REFUSED'
                      when p.state = 'SENT' and d.state in ('OPEN', 'REPLAYED') then 'ALREADY_SENT'
                      when d.state = 'REPLAYED' then 'ON_ITS_WAY'
                      when d.state <> 'OPEN' then 'NOT_OPEN'
                      when p.unknown_since <= now() - cast(:keyWindow as interval) then 'OUTCOME_UNKNOWN'
                 end as obstacle
          from dead_letter d
          left join processed_event p on p.event_id = d.event_id
      ) letter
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

  /**
   * Open letters that were in the way of an outage only. After every round that came back the wait
   * is twice as long. To test the provider one is enough, where no other email is due.
   */
  static final String STRANDED =
      "select id from ("
          + LETTERS
          + """
          ) stranded
          where redrives_itself
            and last_failed_at <= now() - least(
                    cast(:pause as interval) * (power(2, redrives) - 1), cast(:longestPause as interval))
            and (not :test or not exists (select from inbox where due_at <= now()))
          order by last_failed_at, id
          limit :limit
          """;

  static final String CONTENT =
      "select record_key, payload, headers from dead_letter where id = :id";

  static final String CAUSES =
      "select cause, state, count(*) as letters from dead_letter group by cause, state order by cause, state";

  /** By the event, or by the letter if nobody could read which event it is. */
  static final String ATTEMPTS =
      """
      select number, at, cause, detail, provider_status, outcome_unknown
      from attempt
      where event_id = (select event_id from dead_letter where id = :id)
         or letter_id = :id
      order by at, number
      """;

  static final String ACTS =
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

  static final String AUDIT =
      """
      insert into dead_letter_audit (operator, action, letter_id, filter, count, reason, job_id)
      values (:operator, :action, cast(:letter as bigint), cast(:filter as text), :count, cast(:reason as text), cast(:job as bigint))
      """;

  /**
   * Waits for letters that are being copied. Every letter keeps its own line: the filter's says
   * only how many.
   */
  static final String DISCARD =
      """
      with open as (
          select id from dead_letter
          where id = any(cast(:ids as bigint[])) and state = 'OPEN'
          order by id
          for update
      ), discarded as (
          update dead_letter d
          set state = 'DISCARDED', settled_at = now()
          from open
          where d.id = open.id
          returning d.id
      ), acts as (
          insert into dead_letter_audit (operator, action, letter_id, count, reason)
          select :operator, 'DISCARD', id, 1, :reason
          from discarded
      ), filtered as (
          insert into dead_letter_audit (operator, action, filter, count, reason)
          select :operator, 'DISCARD_FILTER', cast(:filter as text), (select count(*) from discarded), :reason
          where cast(:filter as text) is not null
      )
      select count(*) from discarded
      """;

  /**
   * A further failure updates its letter and opens it again; an older one, or the same record read
   * once more, is no news. An event's attempts are on record already; those of what cannot be read
   * are noted here.
   */
  static final String TAKE =
      """
      with taken as (
          insert into dead_letter as d
              (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at,
               origin_topic, origin_partition, origin_offset, origin_at,
               dead_letter_partition, dead_letter_offset, record_key, payload, headers)
          select reference, event_id, order_id, cause, detail, 'OPEN', attempts, first_failed_at, last_failed_at,
                 origin ->> 'topic', cast(origin ->> 'partition' as integer),
                 cast(origin ->> 'offset' as bigint), cast(origin ->> 'at' as timestamptz),
                 copy_partition, copy_offset, decode(record_key, 'base64'), decode(payload, 'base64'),
                 cast(headers as json)
          from json_to_record(cast(:letter as json)) as l (
              reference text, event_id uuid, order_id uuid, cause text, detail text, attempts integer,
              first_failed_at timestamptz, last_failed_at timestamptz, origin json,
              copy_partition integer, copy_offset bigint, record_key text, payload text, headers text)
          on conflict (reference) do update
          set cause = excluded.cause,
              detail = excluded.detail,
              state = 'OPEN',
              attempts = excluded.attempts,
              last_failed_at = excluded.last_failed_at,
              dead_letter_partition = excluded.dead_letter_partition,
              dead_letter_offset = excluded.dead_letter_offset,
              settled_at = null
          where :again and excluded.last_failed_at > d.last_failed_at
          returning d.*
      )
      insert into attempt (letter_id, number, at, cause, detail, outcome_unknown)
      select id, replays + 1, last_failed_at, cause, detail, false
      from taken
      where event_id is null
      on conflict do nothing
      """;

  /** For what was sent while its letter was on the way from a released version to the database. */
  static final String RESOLVE_SENT =
      """
      update dead_letter d
      set state = 'RESOLVED', settled_at = now()
      from processed_event p
      where d.state in ('OPEN', 'REPLAYED')
        and d.cause <> 'BOUNCED'
        and p.event_id = d.event_id
        and p.state = 'SENT'
      """;

  static final String OPEN =
      """
      select count(*) as letters, coalesce(extract(epoch from now() - min(last_failed_at)), 0)::float8 as seconds
      from dead_letter
      where state = 'OPEN'
      """;

  private LetterSql() {}
}
