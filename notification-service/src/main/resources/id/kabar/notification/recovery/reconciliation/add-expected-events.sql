-- Adds a page and moves the cursor, unless a restore or another instance has moved it. Events from before this database
-- existed, or that the ledger may have pruned, are not expected.
with moved as (
  update reconciliation set feed_cursor = :next
  where feed_cursor = :cursor
  returning greatest(covered_from, now() - cast(:retention as interval)) as oldest
)
insert into expected_event (event_id, order_id, type, occurred_at, status)
select e.event_id, e.order_id, e.type, e.occurred_at,
  coalesce((select status from expected_event_status(e.event_id)), e.otherwise)
from json_to_recordset(cast(:events as json))
  as e (event_id uuid, order_id uuid, type text, occurred_at timestamptz, otherwise text)
where e.occurred_at >= (select oldest from moved)
on conflict (event_id) do nothing
