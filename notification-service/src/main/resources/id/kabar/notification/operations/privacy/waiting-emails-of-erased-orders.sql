-- With "union all", because the planner may read a whole primary key to remove duplicates.
select event_id as id, event_id, order_id, payload, false as open
from inbox
where event_id = any(array(
    select event_id from inbox where order_id = any(:erased)
    union all
    select event_id from inbox where event_id = any(:erased)
    union all
    -- A requested email that was erased without its order.
    select event_id from inbox
    where requested_email_id(payload) is not null -- the condition of the index
      and requested_email_id(payload) = any(:erased)))
  and event_id > :after
order by event_id
limit 100
