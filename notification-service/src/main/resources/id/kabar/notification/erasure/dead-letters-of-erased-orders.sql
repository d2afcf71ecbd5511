select id, event_id, order_id, payload, state = 'OPEN' as open
from dead_letter
where id = any(array(
    select id from dead_letter where order_id in (select order_id from corrected_order where erased)
    union
    select id from dead_letter where event_id in (select order_id from corrected_order where erased)))
  and id > :after and (payload is not null or state = 'OPEN')
order by id
limit 100
