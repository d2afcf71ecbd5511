select *
from dead_letter_status(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
where order_id = :order or event_id = any(:events)
order by id
