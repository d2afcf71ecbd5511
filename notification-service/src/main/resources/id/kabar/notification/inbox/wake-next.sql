-- Makes the first waiting email of each order due, after another one has left the inbox. It must have no ledger row and
-- be no replay, because its due time would otherwise be a backoff, the end of a claim or the replay's pace.
-- An email that is already due is locked too, or a claim could postpone it before this transaction is visible.
update inbox
set due_at = least(due_at, now())
where event_id = any(array(
    select locked.event_id
    from unnest(cast(:orders as uuid[])) finished (order_id)
    cross join lateral (
        select event_id, job_id is not null or reported as is_replay
        from inbox
        where order_id = finished.order_id and copy_of is null
        order by coalesce(sequence, 1), arrived
        limit 1) first
    cross join lateral (select event_id from inbox where event_id = first.event_id offset 0 for update skip locked) locked
    where not is_replay
      and not exists (select from processed_event where event_id = first.event_id offset 0)))
returning large, priority = 'BULK' as bulk
