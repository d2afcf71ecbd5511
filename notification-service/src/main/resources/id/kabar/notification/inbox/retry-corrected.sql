-- Makes the refused or deferred emails of corrected orders due and untried, so that they also probe during a suspension.
-- Returns the orders that need another run, because a call to the old address may be in flight.
with refused as materialized (
    select i.event_id, i.order_id
    from inbox i
    where order_id = any(:orders) and copy_of is null and job_id is null
      and exists (select from processed_event p
                  where p.event_id = i.event_id
                    and (state = 'SENDING' or unknown_since is null and first_failed_at is not null)
                  offset 0)
), locked as materialized (
    select event_id from inbox where event_id = any(array(select event_id from refused)) for update skip locked
), idle as materialized (
    select event_id from processed_event
    where event_id = any(array(select event_id from locked)) and state = 'UNSENT' and unknown_since is null
    for update skip locked
), untried as (
    update processed_event set last_failed_at = null where event_id = any(array(select event_id from idle))
), due as (
    update inbox
    set due_at = least(due_at, now()), priority = (read_payload(payload, type)).priority
    where event_id = any(array(select event_id from idle))
)
select distinct order_id from refused where event_id not in (select event_id from idle)
