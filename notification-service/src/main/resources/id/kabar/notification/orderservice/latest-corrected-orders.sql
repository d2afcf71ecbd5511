select order_id as id, erased, digest, confirmed_at
from (select * from corrected_order where revision > :revision order by revision desc limit :limit) latest
left join lateral (select * from confirmed_address where order_key = order_id offset 0) address on true
order by revision
