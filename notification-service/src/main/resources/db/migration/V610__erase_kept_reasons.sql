-- Erasures by version 0.11.0 and older kept the operators' reasons. This queues those erasures again, and the service
-- then blanks the reasons.
insert into corrected_order_task (kind, subject, repeat_until)
select 'ERASURE', order_id, null
from corrected_order
where erased and order_id in (
    select unnest(array[order_id, original_id, event_id]) from resend where recipient <> 'erased@kabar.invalid'
    union all
    select unnest(array[order_id, event_id]) from dead_letter d
    where exists (select from dead_letter_audit where letter_id = d.id and reason is not null));
