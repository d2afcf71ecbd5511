-- Expects the events in Kafka that a restored ledger lacks, within the same period as those of the feed.
insert into expected_event (event_id, order_id, type, occurred_at, status)
select e.event_id, e.order_id, e.type, e.occurred_at, e.otherwise
from json_to_recordset(cast(:events as json))
    as e (event_id uuid, order_id uuid, type text, occurred_at timestamptz, otherwise text)
-- The lock waits for a page of the feed, which may add the same events in another order.
where e.occurred_at >= (select greatest(covered_from, now() - cast(:retention as interval)) from reconciliation for update)
  and (select status from expected_event_status(e.event_id)) is null
on conflict (event_id) do nothing
