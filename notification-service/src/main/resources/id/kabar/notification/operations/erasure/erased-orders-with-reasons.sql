-- The erased orders and events whose reasons version 0.11.0 has kept. This reads neither the whole list nor all audit
-- entries, because those have no retention.
select order_id
from corrected_order
where erased and order_id = any(array(
    select unnest(array[order_id, original_id, event_id]) from resend where recipient <> 'erased@kabar.invalid'
    union all
    select unnest(array[order_id, event_id]) from dead_letter d
    where exists (select from dead_letter_audit where letter_id = d.id and reason is not null offset 0)))
