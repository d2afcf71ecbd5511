package id.kabar.orders.outbox;

/** Every statement of the outbox. */
final class OutboxSql {

  // tx, position, bucket and created_at are the table's own business.
  static final String APPEND =
      """
      insert into outbox_event (id, aggregate_type, aggregate_id, event_type, payload, headers)
      values (:id, :aggregateType, :aggregateId, :type, :payload::json, :headers::json)
      """;

  /** A transaction that only notifies does not wait for the disk. */
  static final String NOTIFY =
      """
      notify outbox
      """;

  /** What holds an event back, the strongest reason first. */
  static final String WAITING =
      """
      select e.id, e.event_type as type,
        case
          when e.parked_at is not null then 'an operator, as it cannot be published: ' || e.last_error
          when b.paused_at is not null then coalesce(
            (select 'the relays, which ' || operator || ' has paused: ' || reason
              from outbox_audit where action = 'pause' order by at desc limit 1),
            'the relays, which are paused')
          when e.due_at > now() then 'the next attempt to publish it, after: ' || e.last_error
          else 'a relay'
        end as waits_for,
        case when e.parked_at is null and b.paused_at is null and e.due_at > now() then e.due_at end as until
      from outbox_event e
      join outbox_bucket b on b.bucket = e.bucket
      where e.bucket = (hashtextextended(:aggregate, 0) & 63)::smallint and e.aggregate_id = :aggregate
      order by e.position
      """;

  static final String DISCARDED =
      """
      select id, event_type as type from event_feed where order_id = :order and discarded
      union all
      select id, event_type from event_feed_intake where discarded and aggregate_id = cast(:order as text)
      """;

  private OutboxSql() {}
}
