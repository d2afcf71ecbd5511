-- The time of the last of the next :rows ledger rows; no row if there are fewer, or none can be in this state.
select at
from unnest(cast(:types as text[])) as wanted (type)
cross join lateral (
    select coalesce(received_at, created_at) as at
    from processed_event
    where owner is null
      and coalesce(type, 'id.kabar.OrderPaid.v1') = wanted.type
      and coalesce(received_at, created_at) >= :since and coalesce(received_at, created_at) < :before
    order by at desc
    limit :rows) newest
where :state = 'SENT' or exists (select from delivery_report where event_id is not null)
order by at desc
offset :rows - 1 limit 1
