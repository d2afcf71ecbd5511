select id, coalesce(type, 'id.kabar.OrderPaid.v1') as type, last_failed_at
from dead_letter_status(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json)) status
where redrives_automatically
  and state = 'OPEN' and cause = 'UNEXPECTED' and reason = 'TEMPLATES_MISSING'
  and (coalesce(type, 'id.kabar.OrderPaid.v1') = any(cast(:types as text[]))
       or (select (read_payload(payload, email_type)).message_size from dead_letter where id = status.id) is not null)
  and last_failed_at + least(redrives, 60) * interval '10 seconds' <= now() -- another instance may still lack the files
order by id
