delete from unrecorded_event
where event_id = any(array(
    select event_id from unrecorded_event
    where occurred_at < now() - cast(:retention as interval)
    order by occurred_at
    limit :batch))
