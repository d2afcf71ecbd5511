select id
from dead_letter_status(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
where id = any(cast(:ids as bigint[])) and redrives_automatically
order by id
limit :limit
