-- Reads the due events of the locked buckets, which share the batch equally. As a statement of its
-- own it has a snapshot newer than the locks, so it sees what a bucket's previous owner deleted.
select b.bucket, e.position, e.id, e.aggregate_type, e.aggregate_id, e.event_type,
  -- Larger payloads are read one at a time, so that only those within the byte limit are in memory.
  case when e.bytes <= ? then e.payload end,
  e.bytes, e.headers, e.created_at, e.ctid
from unnest(current_setting('relay.buckets')::smallint[]) as claimed (bucket)
cross join lateral (
  select b.bucket, start.position, exists (
      select from outbox_event rejected
      where rejected.bucket = b.bucket and rejected.attempts > 0) as holds_rejected
  from outbox_bucket b
  cross join lateral (${start_position}) start
  where b.bucket = claimed.bucket
  offset 0) b
cross join lateral (
  select e.position, e.id, e.aggregate_type, e.aggregate_id, e.event_type,
    e.payload, e.headers, e.created_at, e.ctid,
    -- Only a compressed payload has to be converted to text to be measured.
    case when pg_column_compression(e.payload) is null then pg_column_size(e.payload)
      else octet_length(e.payload::text) end as bytes
  from (
    select near.*, near.ctid
    from outbox_event near
    where near.bucket = b.bucket and near.position > b.position
    order by near.position
    limit ? -- search limit
  ) e
  -- Without rejected events in the bucket, all are due.
  where not b.holds_rejected or ${event_is_due}
  order by e.position
  limit greatest(1, ? -- batch size
    / greatest(1, cardinality(current_setting('relay.buckets')::smallint[])))
) e
