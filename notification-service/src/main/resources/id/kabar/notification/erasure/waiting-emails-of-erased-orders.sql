select event_id as id, event_id, order_id, payload, false as open
from inbox
where event_id = any(array(
    select event_id from inbox where order_id in (select order_id from corrected_order where erased)
    union
    select event_id from inbox where event_id in (select order_id from corrected_order where erased)
    union
    -- A requested email that was erased without its order. Its id is near the start of the payload, which may not be JSON.
    select event_id from inbox
    where type like 'id.kabar.EmailRequested.v1%'
      and substring(encode(substring(payload for 256), 'escape') from '"emailId": ?"([0-9a-f-]{36})"')
        in (select order_id::text from corrected_order where erased)))
  and event_id > :after
order by event_id
limit 100
