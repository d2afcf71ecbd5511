select d.*
from matching_dead_letters(
    cast(:cause as text), cast(:state as text), cast(:orderId as uuid), cast(:types as text[]),
    cast(:since as timestamptz), cast(:until as timestamptz), cast(:ids as bigint[]), cast(:copies as boolean)) m
join dead_letter_status(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json)) d
    on d.id = m.id
order by m.last_failed_at, m.id
limit :limit
