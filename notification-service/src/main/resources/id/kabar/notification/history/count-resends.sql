select count(*) filter (where order_id = :order) as of_order,
       count(*) filter (where at > now() - interval '1 hour') as of_hour,
       coalesce(bool_or(event_id = any(:earlier) and at > now() - interval '1 minute'), false) as just_now
from resend
where order_id = :order or at > now() - interval '1 hour'
