select event_id, order_id, type, occurred_at
from expected_event
where pending and status = :status and (occurred_at, event_id) > (cast(:afterTime as timestamptz), :afterId)
order by occurred_at, event_id
limit :limit
