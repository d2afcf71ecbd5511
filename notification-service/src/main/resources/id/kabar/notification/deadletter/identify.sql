-- Assigns an event to a dead letter and records it in the ledger, unless that event already has a dead letter.
with identified as (
    update dead_letter
    set event_id = cast(:event as uuid), order_id = :order, reference = 'event:' || cast(:event as text)
    where id = :id
      and not exists (select from dead_letter where reference = 'event:' || cast(:event as text))
    returning *
)
select count(add_to_ledger(
    event_id, order_id, cast(:type as text), cast(:sequence as integer), failed_at => last_failed_at)) > 0
from identified
