-- Moves confirmed events to the archive in one statement, so that each is in exactly one table.
with published as (
  -- One scan for all: a scan per event would query the table's length each time, which is half the
  -- cost. An event that was changed after the claim has another ctid and is not found.
  delete from outbox_event
  where ctid = any (?::tid[])
  returning id, position, aggregate_type, aggregate_id, event_type, payload, headers,
    created_at, replayed_at),
archived as (
  insert into outbox_archive (published_at, id, position, aggregate_type, aggregate_id,
    event_type, payload, headers, created_at, replayed_at, partition, "offset")
  select clock_timestamp(), id, position, aggregate_type, aggregate_id, event_type,
    case when keep_payload and replayed_at is null then payload end,
    case when keep_payload and replayed_at is null then headers end,
    created_at, replayed_at, partition, "offset"
  from published
  join unnest(?::bigint[], ?::integer[], ?::bigint[])
    as confirmed (position, partition, "offset") using (position)
  cross join (select ?::boolean) as setting (keep_payload)
  returning 1)
-- Divides by zero unless all confirmed events were found. The error skips the commit that follows.
select 1 / (count(*) = ?)::integer
from archived
