-- Closes the dead letters on which nobody has to act. An unsent email that a resend has replaced is discarded.
with candidate as materialized (
    select id, event_id, cause, resent and not is_reported_failure(cause) as unsent
    from open_dead_letter_actors(
        :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
    where next_actor = 'NOBODY'
    union all
    select id, event_id, cause, false
    from dead_letter_status(
        :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
    where state = 'REPLAYED' and next_actor = 'NOBODY'
), finished as materialized ( -- unless a bounce has reopened it since
    select c.*
    from candidate c, lateral (select from dead_letter where id = c.id and cause = c.cause for update skip locked) unchanged
)
select resolve_dead_letters(array(select event_id from finished where not unsent)),
       discard_dead_letters(array(select id from finished where unsent), null, null)
