select id
from dead_letter_status(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
where awaits_redrive(state, cause, redrives, :maxRedrives) -- implied by next_retry_at, but this can use an index
  and next_retry_at <= now()
  and (not :probe or not exists (select from inbox where due_at <= now())) -- any email that is due can be the probe
order by :probe and attempts > 0, last_failed_at, id
limit :limit
