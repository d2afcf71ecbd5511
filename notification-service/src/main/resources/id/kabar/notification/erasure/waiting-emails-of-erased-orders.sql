select event_id as id, event_id, order_id, payload, false as open
from inbox
where event_id = any(array(
    select event_id from inbox where order_id in (select order_id from corrected_order where erased)
    union
    select event_id from inbox where event_id in (select order_id from corrected_order where erased)))
  and event_id > :after
order by event_id
limit 100
