-- As candidates.sql, for the emails that are retried after a shared refusal.
select p.*, null as expected_state, false as order_has_unreadable
from failed_call f
cross join lateral (
    select event_id, order_id, coalesce(type, 'id.kabar.OrderPaid.v1') as type, coalesce(received_at, created_at) as at
    from processed_event
    where event_id = f.event_id
    offset 0) p
where shared_at is not null and exists (select from inbox where event_id = f.event_id offset 0)
  and (:anyKind or type = any(cast(:types as text[])))
  and p.at >= :since and (p.at, p.event_id) < (:before, :beforeId)
order by p.at desc, p.event_id desc
limit :limit
