-- What decides the recipient of each email. One that is still to be sent will go to the current address.
select e.event_id, coalesce(p.copy_of, i.copy_of) as copy_of,
       coalesce(r.original_id, p.copy_of, i.copy_of, e.event_id) as original_id,
       r.event_id is not null as resend, case when r.redirected is not false then r.recipient end as resent_to,
       case when i.event_id is null then coalesce(p.sent_at, p.unknown_since, p.last_failed_at, d.last_failed_at) end as addressed_at
from unnest(cast(:emails as uuid[])) as e (event_id)
left join lateral (select * from processed_event where event_id = e.event_id offset 0) p on true
left join lateral (select * from inbox where event_id = e.event_id offset 0) i on true
left join lateral (select * from resend where event_id = e.event_id offset 0) r on true
left join lateral (select * from dead_letter where event_id = e.event_id limit 1) d on true
