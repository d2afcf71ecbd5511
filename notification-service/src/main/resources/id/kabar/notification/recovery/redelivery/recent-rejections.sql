-- The dead letters that may belong to a series of equal replies. Unless it is marked as shared, a dead letter is returned
-- only once and only during a suspension: the rejection may be its own after all.
select id, detail, f.signature, f.shared_at is not null as shared
from dead_letter_status(
    :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json)) d
left join failed_call f on f.event_id = d.event_id and f.signature is not null
where state = 'OPEN' and (cause = 'REJECTED' or cause = 'CREDENTIALS_REFUSED' and f.shared_at is not null)
  and d.event_id is not null and refusal is null
  and last_failed_at > now() - cast(:period as interval)
  and case when f.shared_at is null then redrives = 0 and cast(:rejection as text) is not null else redrives < :maxRedrives end
order by last_failed_at desc
limit 100
