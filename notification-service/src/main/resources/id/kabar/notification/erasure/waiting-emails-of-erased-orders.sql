-- With "union all", because the planner may read a whole primary key to remove duplicates.
select event_id as id, event_id, order_id, payload, false as open
from inbox
where event_id = any(array(
    with erased as materialized (select order_id from corrected_order where erased)
    select event_id from inbox where order_id = any(array(select order_id from erased))
    union all
    select event_id from inbox where event_id = any(array(select order_id from erased))
    union all
    -- A requested email that was erased without its order.
    select event_id from inbox
    where requested_email_id(payload) is not null -- the condition of the index
      and requested_email_id(payload) = any(array(select order_id from erased))))
  and event_id > :after
order by event_id
limit 100
