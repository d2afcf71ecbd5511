-- The emails of some orders, newest first, with the shop's copies last. The state applies if an email is not stored.
select event_id, order_id, min(type) as type, coalesce(min(at) filter (where state is null), min(at)) as at, min(state) as expected_state,
       exists (select from dead_letter where order_id = emails.order_id and event_id is null offset 0) as order_has_unreadable
from (select event_id, order_id, coalesce(type, 'id.kabar.OrderPaid.v1') as type, coalesce(received_at, created_at) as at, copy_of, null as state
      from processed_event
      union all
      select event_id, order_id, coalesce(type, 'id.kabar.OrderPaid.v1'), since, copy_of, null
      from inbox
      union all
      select event_id, order_id, email_type, email_received_at, null, null
      from dead_letter
      where email_received_at is not null
      union all
      select event_id, order_id, type, occurred_at, null, case status when 'MISSING' then status else 'WAITING' end
      from expected_event
      where pending and status in ('UNPUBLISHED', 'UNREAD', 'MISSING')) emails
where order_id = any(cast(:orders as uuid[]))
group by event_id, order_id
order by count(copy_of) > 0, at desc, event_id desc
