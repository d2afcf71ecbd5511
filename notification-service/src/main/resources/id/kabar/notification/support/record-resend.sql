-- Records a resend and closes the dead letters that it supersedes. An email that was never sent is discarded, so that
-- a redelivered event does not send it too.
with closed as (
    update dead_letter d
    set state = case (select state from processed_event where event_id = d.event_id)
                    when 'SENT' then 'RESOLVED' else 'DISCARDED'
                end,
        settled_at = now()
    where id = any(cast(:supersedes as bigint[])) and state = 'OPEN'
    returning id, state
), audited as (
    insert into dead_letter_audit (operator, action, letter_id, count, reason)
    select :operator, case state when 'RESOLVED' then 'REPLAY' else 'DISCARD' end, id, 1, :reason
    from closed
)
insert into resend (event_id, order_id, operator, reason, recipient, redirected, original_id)
values (:event, :order, :operator, :reason, :recipient, :redirected, cast(:original as uuid))
