-- The events of an order that this service knows only through reconciliation.
select event_id, type, occurred_at, case status when 'UNPUBLISHED' then 'WAITING' else 'PUBLISHED' end as state
from (select * from expected_event
      where pending and status in ('UNPUBLISHED', 'UNREAD', 'MISSING') and order_id = :order
      offset 0) x
where (select status from expected_event_status(x.event_id)) is null
order by occurred_at
