-- A bounce is audited as replayed when a resend closes it; the resend has a step of its own.
select d.event_id, a.letter_id as dead_letter_id, a.at, a.operator, a.action, a.reason
from dead_letter d
join dead_letter_action a on a.letter_id = d.id
where d.order_id = :order
  and a.action not in ('SHOW', 'CANCEL')
  and (not is_reported_failure(d.cause) or a.action in ('DISCARD', 'ARRIVED') or a.at < d.last_failed_at)
