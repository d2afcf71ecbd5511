-- With "union all", because the planner may read a whole primary key to remove duplicates.
select id, event_id, order_id, payload, state = 'OPEN' as open
from dead_letter
where id = any(array(
    select id from dead_letter where order_id = any(:erased)
    union all
    select id from dead_letter where event_id = any(:erased)
    union all
    -- A requested email that was erased without its order.
    select id from dead_letter
    where requested_email_id(payload) is not null -- the condition of the index
      and requested_email_id(payload) = any(:erased)))
  and id > :after and (payload is not null or state = 'OPEN')
order by id
limit 100
