select id, kind, message_id, at, event_id, sent
from report_match
where linked_event_id is null and received_at > now() - cast(:age as interval)
order by at
