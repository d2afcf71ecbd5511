-- Counts a failed attempt of each event. It is parked, or due again after 1 s, 4 s, 16 s and so on,
-- at most 5 min, by the database's clock.
update outbox_event e
set attempts = e.attempts + 1,
  last_error = left(r.error, 500),
  parked_at = case when r.permanent or e.attempts + 1 >= ? then clock_timestamp() end,
  due_at = clock_timestamp() + least(4 ^ least(e.attempts, 10), 300) * interval '1 second'
from unnest(?::smallint[], ?::bigint[], ?::text[], ?::boolean[])
  as r (bucket, position, error, permanent)
where e.bucket = r.bucket and e.position = r.position
returning e.id, e.parked_at is not null
