-- Opens a dead letter for a report that a sent email will not arrive, and counts it.
-- A further report about the same email does not reopen what an operator has discarded or resent. A bounce replaces
-- any other failure, so that the result is the same in either order.
select count(open_dead_letter(
    e.event_id, e.order_id, :cause, :detail || coalesce(': ' || r.detail, ''), coalesce(d.attempts, 1),
    greatest(r.at, e.sent_at), greatest(r.at, e.sent_at),
    reopen => d.state <> 'DISCARDED' and (d.state <> 'OPEN' or d.cause not in ('BOUNCED', :cause))))
from standing_failure r
cross join lateral (select * from processed_event where event_id = r.event_id offset 0) e
left join lateral (select * from dead_letter where reference = 'event:' || cast(e.event_id as text) for update) d on true
where r.id = :id and e.state = 'SENT' and not is_resent(e.event_id)
