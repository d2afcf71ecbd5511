-- Which of the earlier edits had payLater is unknown, so all of them still outdate a cancellation.
update orders
set pay_later_revision = (select max(revision) from order_change where order_id = id)
where status = 'PENDING' and confirmation_event_id is not null and version > 0;
