-- Resolves the dead letter of an unsent email. Any other dead letter, such as a bounce, is discarded: resolved would
-- count as sent.
with erased as (
    update processed_event
    set state = 'ERASED', unknown_since = null, unknown_provider = null, closed_at = now()
    where event_id = (select event_id from dead_letter where id = :id and state = 'OPEN')
      and state in ('UNSENT', 'ERASED')
    returning true
)
update dead_letter
set state = case when exists (select from erased) then 'RESOLVED' else 'DISCARDED' end, settled_at = now()
where id = :id and state = 'OPEN'
