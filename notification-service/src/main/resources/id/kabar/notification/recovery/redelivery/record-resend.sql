-- Records a resend and closes the dead letters that it supersedes. An email that was never sent is discarded, so that
-- a redelivered event does not send it too.
with superseded as materialized (
    select id, event_id, exists (select from processed_event where event_id = d.event_id and state = 'SENT' offset 0) as sent
    from dead_letter d
    where id = any(cast(:supersedes as bigint[])) and state = 'OPEN'
    for update
), audited as (
    insert into dead_letter_audit (operator, action, letter_id, count, reason)
    select :operator, 'REPLAY', id, 1, :reason
    from superseded
    where sent
), recorded as (
    insert into resend (event_id, order_id, operator, reason, recipient, redirected, original_id)
    values (:event, :order, :operator, :reason, :recipient, :redirected, cast(:original as uuid))
)
select resolve_dead_letters(array(select event_id from superseded where sent)),
       discard_dead_letters(array(select id from superseded where not sent), :operator, :reason)
