-- Resolves the dead letter of an unsent email. Any other dead letter, such as a bounce, is discarded: resolved would
-- count as sent.
with erased as (
    update processed_event
    set state = 'ERASED', unknown_since = null, unknown_provider = null, closed_at = now()
    where event_id = (select event_id from dead_letter where id = :id and state = 'OPEN')
      and state in ('UNSENT', 'ERASED')
    returning event_id
)
select case when exists (select from erased) then resolve_dead_letters(array(select event_id from erased))
            else discard_dead_letters(array[cast(:id as bigint)], null, null)
       end
