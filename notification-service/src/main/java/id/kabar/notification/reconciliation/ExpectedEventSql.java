package id.kabar.notification.reconciliation;

/** The statements of {@link ExpectedEvents}. */
final class ExpectedEventSql {

  /** The status of event {@code e} according to the ledger; null if the ledger does not have it. */
  private static final String LEDGER_STATUS =
      """
      coalesce(
        (select case
           when p.state = 'ERASED' or p.provider_message_id = 'erased' then 'ERASED'
           when p.state = 'SENT' then coalesce(
                      (select case d.cause || ' ' || d.state
                                  when 'NOT_SENT_BY_PROVIDER OPEN' then 'DEAD_LETTER'
                                  when 'NOT_SENT_BY_PROVIDER DISCARDED' then 'DISCARDED' end
                       from dead_letter d where d.event_id = p.event_id limit 1),
                      'SENT')
           when p.state = 'SENDING' then 'QUEUED' end
         from processed_event p where p.event_id = e.event_id),
        (select 'QUEUED' from inbox i where i.event_id = e.event_id),
        (select case d.state when 'DISCARDED' then 'DISCARDED' when 'RESOLVED' then 'SENT' else 'DEAD_LETTER' end
         from dead_letter d where d.event_id = e.event_id limit 1),
        (select 'DISCARDED' -- superseded by a resend; one without an original id is of the receipt
         from expected_event x
         where x.event_id = e.event_id and exists (
           select from resend r
           where r.order_id = x.order_id
             and coalesce(r.original_id = x.event_id, x.type = 'id.kabar.OrderPaid.v1')
           offset 0)))
      """;

  /**
   * Adds a page and moves the cursor, unless a restore or another instance has moved it. Events
   * from before this database existed, or that the ledger may have pruned, are not expected.
   */
  static final String ADD =
      """
      with moved as (
        update reconciliation set feed_cursor = :next
        where feed_cursor = :cursor
        returning greatest(covered_from, now() - cast(:retention as interval)) as oldest
      )
      insert into expected_event (event_id, order_id, type, occurred_at, status)
      select e.event_id, e.order_id, e.type, e.occurred_at, coalesce(
      """
          + LEDGER_STATUS
          + """
        , e.otherwise)
      from json_to_recordset(cast(:events as json))
        as e (event_id uuid, order_id uuid, type text, occurred_at timestamptz, otherwise text)
      where e.occurred_at >= (select oldest from moved)
      on conflict (event_id) do nothing
      """;

  /** Looks each row up by its id, and writes only those whose status changes. */
  static final String UPDATE =
      """
      with found as materialized (
        select e.event_id, coalesce(
      """
          + LEDGER_STATUS
          + """
          , e.otherwise) as status
        from json_to_recordset(cast(:events as json)) as e (event_id uuid, otherwise text)
      ), changed as materialized (
        select array_agg(event_id) as ids, jsonb_object_agg(event_id, status) as statuses
        from found
        where status <> :status
      )
      update expected_event
      set status = (select statuses from changed) ->> event_id::text, status_at = now()
      where event_id = any ((select ids from changed)::uuid[]) and status = :status
      """;

  static final String REOPEN =
      """
      update expected_event
      set status = 'DEAD_LETTER', status_at = now()
      where status = 'SENT' and event_id = any (array(
          select event_id from dead_letter
          where state = 'OPEN' and cause = 'NOT_SENT_BY_PROVIDER'
          order by event_id))
      """;

  static final String MARK_RECOVERED =
      """
      with recovered as (
      update expected_event e
      set status = 'QUEUED', status_at = now(), recovered_at = now()
      where e.event_id = any (:ids) and e.status = 'MISSING'
        and (select verified from ledger_state)
        and
      """
          + LEDGER_STATUS
          + """
        is null
      returning e.event_id
      ), noted as (
        update reconciliation set recovered_at = now() where exists (select from recovered)
      )
      select event_id from recovered
      """;

  static final String WITH_STATUS =
      """
      select event_id, order_id, type, occurred_at
      from expected_event
      where pending and status = :status and (occurred_at, event_id) > (cast(:afterTime as timestamptz), :afterId)
      order by occurred_at, event_id
      limit :limit
      """;

  /** A time in the future was written before the clock was set back. */
  static final String UNREAD_BEFORE =
      """
      select event_id
      from expected_event
      where pending and status = 'UNREAD' and status_at not between cast(:time as timestamptz) and now()
      order by occurred_at, event_id
      limit :limit
      """;

  /** Whole hours come from the counts; only the partial hours at both ends are read row by row. */
  static final String BALANCE =
      """
      with period as (
        select low, high,
          least(date_trunc('hour', low + interval '3599.999999 seconds', 'UTC'), high) as first_hour,
          date_trunc('hour', high, 'UTC') as last_hour
        from (select cast(:from as timestamptz) as low, cast(:to as timestamptz) as high) given
      ), counted as (
        select status, recovered, events
        from period, expected_event_count
        where hour >= first_hour and hour < last_hour
        union all
        select e.status, e.recovered_at is not null, 1
        from period,
          lateral (values (low, first_hour), (greatest(first_hour, last_hour), high)) as edge (low, high),
          lateral (
            select status, recovered_at from expected_event
            where not pending and occurred_at >= edge.low and occurred_at < edge.high
            union all
            select status, recovered_at from expected_event
            where pending and status = any (:statuses) and occurred_at >= edge.low and occurred_at < edge.high
            offset 0) e
        where edge.low < edge.high
      )
      select status, sum(events) as events, sum(events) filter (where recovered) as recovered
      from counted
      group by status
      """;

  static final String PRUNE =
      """
      delete from expected_event
      where event_id = any (array(
        select event_id from expected_event
        where not pending and occurred_at < now() - cast(:retention as interval)
        order by occurred_at
        limit :limit))
      """;

  static final String PRUNE_COUNTS =
      "delete from expected_event_count where hour < now() - cast(:retention as interval) and events = 0";

  private ExpectedEventSql() {}
}
