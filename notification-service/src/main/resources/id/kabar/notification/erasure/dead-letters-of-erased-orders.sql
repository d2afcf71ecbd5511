select id, event_id, order_id, payload, state = 'OPEN' as open
from dead_letter
where id = any(array(
    select id from dead_letter where order_id in (select order_id from corrected_order where erased)
    union
    select id from dead_letter where event_id in (select order_id from corrected_order where erased)
    union
    -- A requested email that was erased without its order. Its id is near the start of the payload, which may not be JSON.
    select id from dead_letter
    where position('"emailId"' in substring(payload for 256)) > 0
      and substring(encode(substring(payload for 256), 'escape') from '"emailId": ?"([0-9a-f-]{36})"')
        in (select order_id::text from corrected_order where erased)))
  and id > :after and (payload is not null or state = 'OPEN')
order by id
limit 100
