-- Of an event's original email and its resends, moves the waiting one to the dead letters, unless a call is or may have
-- been made. It must be marked with a shared refusal, or replace one that is. Once one was sent, a resend is a further copy.
with waiting as materialized (
    select event_id from inbox where event_id = any(:emails) for update skip locked
), idle as materialized (
    select event_id, last_failure from processed_event
    where event_id = any(array(select event_id from waiting)) and state = 'UNSENT' and unknown_since is null
    for update skip locked
), marked as materialized (
    select event_id from (select * from failed_call where event_id = any(:emails) offset 0) f where shared_at is not null
)
select case when event_id in (select event_id from marked) and last_failure is not null
                then withdraw_email(event_id, 'REJECTED', last_failure, reopen => true)
            when exists (select from marked) and 'SENT' not in (select state from processed_event where event_id = any(:emails))
                then withdraw_email(event_id, 'WITHDRAWN', 'replaced while it was waiting', reopen => true)
       end
from idle
