-- The interval grows with the age of the attempt, up to the 45 days for which Postmark keeps messages. The conflict
-- clause gives each search to one instance.
insert into message_search as s (event_id, due_at)
select e.event_id, now() + least((now() - e.unknown_since) / 2 + interval '5 seconds', interval '6 hours')
from unsent_ledger_rows(null) e
where e.unknown_since > now() - interval '45 days'
  and not jsonb_exists((select coalesce(jsonb_object_agg(event_id, true), '{}') from message_search where due_at > now()), e.event_id::text)
order by e.unknown_since, e.event_id
limit :limit
on conflict (event_id) do update
set due_at = excluded.due_at
where s.due_at <= now()
returning event_id
