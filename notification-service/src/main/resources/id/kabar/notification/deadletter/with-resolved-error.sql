select id
from dead_letter_overview(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
where state = 'OPEN'
  and cause = 'UNEXPECTED'
  and split_part(detail, ':', 1) = any(cast(:errors as text[]))
  and event_id is not null
  and (refusal is null or refusal = 'TOO_MANY_REPLAYS') -- an operator's replays before the fix do not count
  and last_failed_at + least(redrives, 60) * interval '10 seconds' <= now() -- another instance may still lack the files
order by id
limit :limit
