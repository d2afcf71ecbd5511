select count(*)
from expected_event
where pending and status = 'UNPUBLISHED' and status_at < now() - cast(:time as interval)
