insert into unrecorded_event as u (event_id, occurred_at)
select event_id, min(occurred_at)
from json_to_recordset(cast(:events as json)) as n (event_id uuid, occurred_at timestamptz)
where not exists (select from processed_event where event_id = n.event_id and state = 'SENT' offset 0)
group by event_id
order by event_id
on conflict (event_id) do update
set occurred_at = excluded.occurred_at
where excluded.occurred_at < u.occurred_at
