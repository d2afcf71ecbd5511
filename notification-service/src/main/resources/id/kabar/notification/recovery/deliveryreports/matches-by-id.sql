select id, kind, message_id, at, event_id, sent
from report_match
where id = any(:ids)
  and num_nulls(linked_event_id) = 1 -- "is null" would let the planner scan the index of all unmatched reports
order by at
