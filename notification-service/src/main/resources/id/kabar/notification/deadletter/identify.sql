-- Assigns an event to a dead letter and records it in the ledger, unless that event already has a dead letter.
with identified as (
    update dead_letter
    set event_id = cast(:event as uuid), order_id = :order, reference = 'event:' || cast(:event as text)
    where id = :id
      and not exists (select from dead_letter where reference = 'event:' || cast(:event as text))
    returning *
), recorded as (
    insert into processed_event (event_id, order_id, state, attempts, last_failed_at, type, sequence)
    select event_id, order_id, 'UNSENT', 0, last_failed_at, :type, :sequence
    from identified
    on conflict do nothing
)
select exists (select from identified)
