-- The email of each given event, followed by its resends. A receipt's resend names only its order,
-- and so does the payment that 0.1.0 recorded without an event id.
select cast(place as integer) - 1 as index, email.event_id
from unnest(cast(:ids as uuid[]), cast(:receipts as uuid[])) with ordinality given (id, receipt_of, place),
     lateral (
         select * from with_resends(coalesce(id, (
             select event_id from processed_event
             where order_id = receipt_of and copy_of is null and coalesce(type, :receipt) = :receipt
             order by created_at
             limit 1)))
         union all
         select event_id, at from resend where order_id = receipt_of and original_id is null) email
order by place, resent_at
