-- A dead letter is returned only once: the rejection may be its own after all.
select id, detail
from dead_letter_status(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
where state = 'OPEN' and cause = 'REJECTED' and redrives = 0 and event_id is not null and refusal is null
  and last_failed_at > now() - interval '1 day'
order by last_failed_at desc
limit 100
