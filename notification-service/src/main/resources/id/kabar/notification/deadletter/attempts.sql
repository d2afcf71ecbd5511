-- Attempts belong to the event, or to the dead letter if its record is unreadable.
select number, at, cause, detail, provider, provider_status, outcome_unknown
from attempt
where event_id = (select event_id from dead_letter where id = :id)
   or letter_id = :id
order by at, number
