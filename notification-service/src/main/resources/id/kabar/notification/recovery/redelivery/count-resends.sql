select count(*) filter (where order_id = :order) as of_order,
       count(*) filter (where at > now() - interval '1 hour') as of_hour,
       coalesce(bool_or(event_id = any(:earlier) and at > now() - interval '1 minute'), false) as just_now
from (select order_id, event_id, at from resend
      union all
      select d.order_id, d.event_id, r.at from replay_request r join dead_letter d on d.id = r.letter_id) sent_again
where order_id = :order or at > now() - interval '1 hour'
