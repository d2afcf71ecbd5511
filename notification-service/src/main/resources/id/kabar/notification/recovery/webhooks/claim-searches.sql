-- The interval grows with the age of the attempt, up to the 45 days for which Postmark keeps messages. The conflict
-- clause gives each search to one instance.
insert into message_search as s (event_id, due_at)
select e.event_id, now() + least((now() - e.unknown_since) / 2 + interval '5 seconds', interval '6 hours')
from processed_event e
where e.state = 'UNSENT'
  and e.unknown_since > now() - interval '45 days'
  and coalesce((select due_at from message_search m where m.event_id = e.event_id), now()) <= now()
order by e.unknown_since, e.event_id
limit :limit
on conflict (event_id) do update
set due_at = excluded.due_at
where s.due_at <= now()
returning event_id
