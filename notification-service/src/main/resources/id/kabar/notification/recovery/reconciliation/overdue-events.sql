select count(*), min(status_at) as since
from expected_event
where pending and status = :status and status_at < now() - cast(:time as interval)
