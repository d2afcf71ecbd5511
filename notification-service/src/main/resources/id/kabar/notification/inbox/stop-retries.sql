-- Moves an email that waits after a shared refusal to the dead letters, unless a call is or may have been made.
with waiting as materialized (
    select event_id from inbox where event_id = :event for update skip locked
)
select withdraw_email(event_id, 'REJECTED', last_failure, reopen => true)
from processed_event
where event_id = (select event_id from waiting) and state = 'UNSENT' and unknown_since is null and last_failure is not null
  and exists (select from failed_call where event_id = :event and shared_at is not null)
