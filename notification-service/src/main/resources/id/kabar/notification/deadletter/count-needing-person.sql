select count(*)
from dead_letter_status(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
where state = 'OPEN' and next_actor = 'PERSON'
