-- A further report about the same email does not reopen what an operator has discarded or resent. A bounce replaces
-- any other failure, so that the result is the same in either order.
insert into dead_letter as d
    (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at, headers)
select 'event:' || e.event_id, e.event_id, e.order_id, :cause, :detail || coalesce(': ' || r.detail, ''),
       'OPEN', 1, greatest(r.at, e.sent_at), greatest(r.at, e.sent_at), '[]'
from standing_failure r
cross join lateral (select * from processed_event where event_id = r.event_id offset 0) e
where r.id = :id and e.state = 'SENT' and not is_resent(e.event_id)
on conflict (reference) do update
set cause = excluded.cause,
    detail = excluded.detail,
    state = 'OPEN',
    last_failed_at = excluded.last_failed_at,
    dead_letter_partition = null,
    dead_letter_offset = null,
    settled_at = null
where d.state <> 'DISCARDED'
  and (d.state <> 'OPEN' or d.cause not in ('BOUNCED', excluded.cause))
