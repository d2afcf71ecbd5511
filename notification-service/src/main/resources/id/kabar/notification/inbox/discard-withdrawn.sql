-- The discarded dead letter keeps the event from being enqueued again.
with discarded as (
    update dead_letter
    set state = 'DISCARDED', settled_at = now()
    where reference = 'event:' || cast(:event as text)
    returning id
)
insert into dead_letter_audit (operator, action, letter_id, count, reason)
select :operator, 'DISCARD', id, 1, :reason
from discarded
