-- The due time of an untried email, if one may probe now. A failed email moves to the end of the queue,
-- so a backlog is at its head and a new email at its end.
select due_at
from ((select event_id, due_at from inbox where due_at <= now() order by due_at limit :window)
      union all
      (select event_id, due_at from inbox where due_at <= now() order by due_at desc limit :window)) i
where (select shut_until is not null and untried_probe_at <= now() from provider)
  and not exists (select from processed_event where event_id = i.event_id and last_failed_at is not null offset 0)
order by due_at
limit 1
