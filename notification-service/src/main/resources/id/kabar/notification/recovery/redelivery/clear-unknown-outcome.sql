-- Overrides unknown outcomes for a forced replay. Skips an email that another request has replayed in the meantime.
update processed_event
set overridden_unknown_since = least(overridden_unknown_since, unknown_since),
    unknown_since = null, unknown_provider = null
where event_id = any(array(
    select event_id from processed_event e
    where event_id = any(:events) and state = 'UNSENT'
      and not exists (select from inbox where event_id = e.event_id offset 0)
    order by event_id
    for update))
