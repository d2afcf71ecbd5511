-- Locks the free buckets whose first due event has waited longest, and returns the position of that
-- event for every bucket. If none of the searched events is due, it returns the position of the
-- last one, and the next claim continues there.
with head as materialized (
  select b.bucket, b.released, head.position
  from outbox_bucket b
  cross join lateral (${start_position}) start
  left join lateral (
    select e.position
    from (
      select near.*, row_number() over () as n
      from (
        select seen.bucket, seen.position, seen.aggregate_id, seen.parked_at, seen.due_at
        from outbox_event seen
        where seen.bucket = b.bucket and seen.position > start.position
        order by seen.position
        limit ? -- search limit
      ) near) e
    where e.n = ? -- search limit
      or ${event_is_due}
    limit 1) head on true
  where b.paused_at is null),
locked as (
  select b.bucket
  from head
  join outbox_bucket b on b.bucket = head.bucket
  where head.position is not null and b.paused_at is null
  order by head.position
  limit ? -- buckets
  for update of b skip locked),
recorded as materialized (
  -- read_events.sql finds the locked buckets in this variable.
  select set_config('relay.buckets', coalesce(array_agg(bucket)::text, '{}'), true),
    pg_snapshot_xmin(pg_current_snapshot())::text::bigint as oldest_running,
    case when ? -- the watermarks need a transaction id
      then pg_current_xact_id()::text::bigint end as transaction
  from locked)
select head.bucket, head.released, head.position, locked.bucket is not null,
  recorded.oldest_running, recorded.transaction
from recorded
cross join head
left join locked on locked.bucket = head.bucket
order by head.position
