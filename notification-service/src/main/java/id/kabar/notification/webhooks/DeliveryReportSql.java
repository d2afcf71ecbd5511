package id.kabar.notification.webhooks;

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
      returning id, kind
      """;

  /**
   * Whether report {@code r} can be about a message that this installation sent for email {@code
   * e}. The event id does not prove that: a staging copy derives the same one.
   *
   * <p>An unsent email needs an earlier attempt whose outcome is unknown, and a sent one its
   * recorded message id. A mail server may reply with another id than its reports use, so its id
   * counts only once a report has repeated it. Such a report can overtake the reply only briefly.
   */
  private static final String IS_OWN =
      """
      case when e.state <> 'SENT' then r.received_at >= least(
               e.unknown_since, e.overridden_unknown_since,
               (select min(at) from attempt where event_id = e.event_id and outcome_unknown))
           when r.message_id <> '' and r.message_id = btrim(e.provider_message_id, '<>') then true
           when r.received_at < greatest(e.created_at, e.last_failed_at, e.sent_at - interval '10 s') then false
           when '' in (r.message_id, e.provider_message_id) then true
           else coalesce(e.provider, 'smtp') = 'smtp' and not exists (
               select from delivery_report where event_id = e.event_id and message_id = e.provider_message_id offset 0)
      end
      """;

  /** The event id takes precedence, because the message id is lost together with a response. */
  private static final String MATCHES =
      """
      select r.id, r.kind, r.message_id, r.at, e.event_id, e.state = 'SENT' as sent
      from delivery_report r
      cross join lateral (
          select * from processed_event where event_id = r.reported_event_id
          union all
          select * from processed_event
          where r.reported_event_id is null and provider_message_id = nullif(r.message_id, '')
          limit 1) e
      where
      """
          + IS_OWN;

  /** {@code num_nulls} keeps the planner from scanning the index of all unmatched reports. */
  static final String MATCHES_BY_ID =
      MATCHES + "and r.id = any(:ids) and num_nulls(r.event_id) = 1 order by r.at";

  static final String MATCHES_BY_AGE =
      MATCHES
          + "and r.event_id is null and r.received_at > now() - cast(:age as interval) order by r.at";

  static final String COUNT_IGNORED =
      "select count(*) from delivery_report where id = any(:ids) and num_nulls(event_id) = 1 and reported_event_id is not null";

  /** Without it, a failure and a delivery that arrive together would not see each other. */
  static final String LOCK_EMAIL =
      "select event_id from processed_event where event_id = :event for no key update";

  /** Checks again, because the email may have been sent since the report was matched. */
  static final String LINK =
      """
      update delivery_report r
      set event_id = :event, evidence = :evidence
      from processed_event e
      where r.id = :id and num_nulls(r.event_id) = 1 and e.event_id = :event
        and (:evidence or
      """
          + IS_OWN
          + ")";

  /**
   * A further report about the same email does not reopen what an operator has discarded or resent.
   * A bounce replaces any other failure, so that the result is the same in either order.
   */
  static final String DEAD_LETTER =
      """
      insert into dead_letter as d
          (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at, headers)
      select 'event:' || e.event_id, e.event_id, e.order_id, :cause, :detail || coalesce(': ' || r.detail, ''),
             'OPEN', 1, greatest(r.at, e.sent_at), greatest(r.at, e.sent_at), '[]'
      from standing_failure r
      cross join lateral (select * from processed_event where event_id = r.event_id offset 0) e
      where r.id = :id and e.state = 'SENT' and not is_resent(e.event_id)
      on conflict (reference) do update
      set cause = excluded.cause,
          detail = excluded.detail,
          state = 'OPEN',
          last_failed_at = excluded.last_failed_at,
          dead_letter_partition = null,
          dead_letter_offset = null,
          settled_at = null
      where d.state <> 'DISCARDED'
        and (d.state <> 'OPEN' or d.cause not in ('BOUNCED', excluded.cause))
      """;

  static final String RESOLVE_DELIVERED =
      """
      update dead_letter
      set state = 'RESOLVED', settled_at = now()
      where reference = 'event:' || cast(:event as text) and state = 'OPEN'
        and not exists (select from standing_failure where event_id = :event offset 0)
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
