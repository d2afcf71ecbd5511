package id.kabar.orders.operations.feed;

/** The statements of {@link EventFeed}. */
final class FeedSql {

  /** A plan that was cached while a table was empty must not scan it after a burst. */
  static final String USE_INDEXES =
      """
      select set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
        set_config('jit', 'off', true)
      """;

  /** Held until the commit, so positions become visible in ascending order. */
  static final String LOCK = "select pg_advisory_xact_lock(hashtext('event_feed'))";

  /**
   * Positions continue from the clock in microseconds, or from the last position if that is higher.
   * A restored database therefore does not reuse positions that a reader has passed.
   */
  static final String NUMBER =
      """
      with batch as (
        delete from event_feed_intake
        where outbox_position = any (array(
          select outbox_position from event_feed_intake order by outbox_position limit :limit))
        returning *
      ), numbered as (
        insert into event_feed (position, id, outbox_position, occurred_at, lsn, bucket, discarded, order_id, event_type)
        select row_number() over (order by outbox_position) + greatest(
            (select position from event_feed order by position desc limit 1),
            (select (extract(epoch from statement_timestamp()) * 1000000)::bigint)),
          id, outbox_position, occurred_at, lsn, bucket, discarded, aggregate_id::uuid, event_type
        from batch
        -- other writers may share the outbox, with aggregate ids that are not UUIDs
        where translate(aggregate_id, '123456789abcdef', '000000000000000') = '00000000-0000-0000-0000-000000000000'
        on conflict (id) do nothing
      )
      select count(*) from batch
      """;

  static final String HAS_POSITION =
      "select exists (select from event_feed where position = :after)";

  private static final String EVENTS =
      """
      select f.position, f.id, f.order_id, f.event_type, f.occurred_at,
        case
          when f.discarded then 'DISCARDED'
          when (select e.id from outbox_event e where e.bucket = f.bucket and e.position = f.outbox_position)
            is distinct from f.id then 'PUBLISHED'
          when f.lsn <= (select confirmed_flush_lsn from pg_replication_slots
                         where slot_name::text = :slot and database = current_database()) then 'PUBLISHED'
          else 'UNPUBLISHED'
        end as state
      from event_feed f
      """;

  static final String PAGE = EVENTS + "where f.position > :after order by f.position limit :limit";

  static final String BY_IDS = EVENTS + "where f.id = any (:ids)";

  static final String EXPIRED =
      """
      select min(first_at) as "from", max(last_at) as "to"
      from event_feed_expired
      where last_position > :after
      having count(*) > 0
      """;

  static final String SOURCE = "select order_id, event_type from event_feed where id = :id";

  static final String PRUNE =
      """
      delete from event_feed
      where id = any (array(
        select id from event_feed
        where position < (extract(epoch from now() - cast(:retention as interval)) * 1000000)::bigint
        order by position
        limit :limit))
      """;

  private FeedSql() {}
}
