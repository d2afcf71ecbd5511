select event_id as id, event_id, order_id, payload, false as open
from inbox
where event_id > :after
order by event_id
limit 100
