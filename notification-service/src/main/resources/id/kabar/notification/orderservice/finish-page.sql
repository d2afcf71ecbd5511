-- Runs in the transaction that adds the page's entries. If the cursor has changed since the request, another instance
-- has moved it or a failover has moved it back, and the list may lack entries from before this page.
update corrected_order_state
set next_cursor = :nextCursor, orders_restored_at = cast(:ordersRestoredAt as timestamptz)
where next_cursor = :cursor;

insert into corrected_order_task (kind, subject, repeat_until)
select 'CORRECTION', unnest(cast(:corrected as uuid[])), null;

insert into corrected_order_task (kind, subject, former_address)
select 'FORMER_ADDRESS', salt, value
from json_array_elements(cast(:formerAddresses as json)), cast(value ->> 'salt' as uuid) as salt
where not exists (select from corrected_order_task where kind = 'FORMER_ADDRESS' and subject = salt)
