-- Closes the dead letters on which nobody has to act. An unsent email that a resend has replaced is discarded.
with candidate as materialized (
    select id, event_id, cause, refusal = 'ALREADY_RESENT' and not is_reported_failure(cause) as unsent
    from dead_letter_status(
        :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
    where (state = 'OPEN' or state = 'REPLAYED') and next_actor = 'NOBODY'
), finished as materialized ( -- unless a bounce has reopened it since
    select c.*
    from candidate c, lateral (select from dead_letter where id = c.id and cause = c.cause for update skip locked) unchanged
)
select resolve_dead_letters(array(select event_id from finished where unsent is not true)),
       discard_dead_letters(array(select id from finished where unsent), null, null)
