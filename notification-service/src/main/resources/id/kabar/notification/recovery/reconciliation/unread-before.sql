-- A time in the future was written before the clock was set back.
select event_id
from expected_event
where pending and status = 'UNREAD' and status_at not between cast(:time as timestamptz) and now()
order by occurred_at, event_id
limit :limit
