select order_id from processed_event where event_id = :email
union all
select order_id from inbox where event_id = :email
limit 1
