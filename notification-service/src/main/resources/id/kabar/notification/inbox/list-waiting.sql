select i.*, coalesce(p.attempts, 0) as attempts, p.last_failure,
       claim_is_live(p.claim_expires_at, cast(:lifetime as interval)) as sending
from (select event_id, order_id, type, since, due_at as next_attempt_at
      from inbox
      order by arrived
      limit :limit) i
left join lateral (select * from processed_event where event_id = i.event_id offset 0) p on true
order by i.since
