-- Closes an erased email that waits after a shared refusal, because its next claim may be an hour away. A later run
-- closes one that is claimed or locked now.
with waiting as materialized (
    select event_id from inbox
    where event_id = :event and (select shared_at is not null from failed_call where event_id = :event)
    for update skip locked
), locked as materialized (
    select event_id, state from processed_event where event_id = (select event_id from waiting) for update skip locked
)
select mark_erased(array[event_id]) from locked where state = 'UNSENT'
