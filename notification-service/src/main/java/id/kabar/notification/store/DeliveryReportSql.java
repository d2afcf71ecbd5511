package id.kabar.notification.store;

/** The statements of {@link DeliveryReports}. */
final class DeliveryReportSql {

  /** Sorted, so that overlapping batches cannot deadlock. A repeated report changes nothing. */
  static final String INSERT =
      """
      insert into delivery_report (id, message_id, kind, at, detail, reported_event_id)
      select id, "messageId", kind, at, nullif(detail, ''), "eventId"
      from json_to_recordset(cast(:reports as json))
          as r (id text, "messageId" text, kind text, at timestamptz, detail text, "eventId" uuid)
      order by id
      on conflict (id) do nothing
      returning kind
      """;

  /** The event id takes precedence, because the message id is lost together with a response. */
  private static final String MATCHES =
      """
      select r.id, r.kind, r.message_id, r.at, email.event_id, email.state = 'SENT' as sent
      from delivery_report r
      cross join lateral (
          select event_id, state from processed_event where event_id = r.reported_event_id
          union all
          select event_id, state from processed_event
          where r.reported_event_id is null and provider_message_id = nullif(r.message_id, '')
          limit 1) email
      """;

  /** {@code num_nulls} keeps the planner from scanning the index of all unmatched reports. */
  static final String MATCHES_BY_ID =
      MATCHES + "where r.id = any(:ids) and num_nulls(r.event_id) = 1 order by r.at";

  static final String MATCHES_BY_AGE =
      MATCHES
          + "where r.event_id is null and r.received_at > now() - cast(:age as interval) order by r.at";

  static final String LINK =
      """
      update delivery_report
      set event_id = :event, evidence = :evidence
      where id = :id and num_nulls(event_id) = 1
      """;

  /**
   * A further report about the same email does not reopen what an operator has closed. A bounce
   * replaces a provider's failure, so that the result is the same in either order.
   */
  static final String DEAD_LETTER =
      """
      insert into dead_letter as d
          (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at, headers)
      select 'event:' || e.event_id, e.event_id, e.order_id, :cause, :detail || coalesce(': ' || r.detail, ''),
             'OPEN', 1, greatest(r.at, e.sent_at), greatest(r.at, e.sent_at), '[]'
      from delivery_report r
      cross join lateral (select * from processed_event where event_id = r.event_id offset 0) e
      where r.id = :id and e.state = 'SENT'
      on conflict (reference) do update
      set cause = excluded.cause,
          detail = excluded.detail,
          state = 'OPEN',
          last_failed_at = excluded.last_failed_at,
          dead_letter_partition = null,
          dead_letter_offset = null,
          settled_at = null
      where d.state <> 'DISCARDED'
        and (d.cause not in ('BOUNCED', 'NOT_SENT_BY_PROVIDER')
             or (d.state = 'OPEN' and d.cause = 'NOT_SENT_BY_PROVIDER' and excluded.cause = 'BOUNCED'))
      """;

  static final String PRUNE_UNMATCHED =
      """
      delete from delivery_report
      where event_id is null and received_at < now() - cast(:age as interval)
      """;

  /**
   * The interval grows with the age of the attempt, up to the 45 days for which Postmark keeps
   * messages. The conflict clause gives each search to one instance.
   */
  static final String CLAIM_SEARCHES =
      """
      insert into message_search as s (event_id, due_at)
      select e.event_id, now() + least((now() - e.unknown_since) / 2 + interval '5 seconds', interval '6 hours')
      from processed_event e
      where e.state = 'UNSENT'
        and e.unknown_since > now() - interval '45 days'
        and coalesce((select due_at from message_search m where m.event_id = e.event_id), now()) <= now()
      order by e.unknown_since, e.event_id
      limit :limit
      on conflict (event_id) do update
      set due_at = excluded.due_at
      where s.due_at <= now()
      returning event_id
      """;

  private DeliveryReportSql() {}
}
