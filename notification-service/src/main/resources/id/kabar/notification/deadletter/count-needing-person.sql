select count(*)
from open_dead_letter_actors(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
where next_actor = 'PERSON'
