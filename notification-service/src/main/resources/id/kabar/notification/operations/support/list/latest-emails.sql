-- For each requested email, in the given order: its latest resend, or itself. The state applies if neither is stored.
select coalesce(r.event_id, e.event_id) as event_id, e.order_id, cast(:type as text) as type, coalesce(r.at, e.at) as at,
       case when x.status in ('MISSING', 'DISCARDED') then x.status
            when x.status is distinct from 'UNPUBLISHED' and e.at < now() - cast(:retention as interval) then 'PRUNED'
            else 'WAITING' end as expected_state,
       exists (select from dead_letter where order_id = e.order_id and event_id is null offset 0) as order_has_unreadable
from unnest(cast(:events as uuid[]), cast(:orders as uuid[]), cast(:times as timestamptz[])) with ordinality as e (event_id, order_id, at, place)
left join lateral (select * from (select event_id, at from resend where original_id = e.event_id offset 0) resends order by at desc limit 1) r on true
left join lateral (select status from expected_event where event_id = e.event_id offset 0) x on true
order by place
