-- A restored order-service lists an older state, which must not replace the later one.
insert into confirmed_address as c (order_key, digest, confirmed_at)
select order_key, digest, confirmed_at
from json_to_recordset(cast(:addresses as json)) as n (order_key uuid, digest text, confirmed_at timestamptz)
order by order_key
on conflict (order_key) do update
set digest = excluded.digest, confirmed_at = excluded.confirmed_at
where excluded.confirmed_at >= c.confirmed_at
