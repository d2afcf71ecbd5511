select id, event_id, order_id, payload, state = 'OPEN' as open
from dead_letter
where id > :after and (payload is not null or state = 'OPEN')
order by id
limit 100
