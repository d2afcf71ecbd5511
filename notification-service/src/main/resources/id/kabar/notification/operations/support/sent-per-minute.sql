select m.minute, count(p.sent_at) as emails
from generate_series(date_trunc('minute', now()) - interval '59 minutes', date_trunc('minute', now()), interval '1 minute')
    as m (minute)
left join (
    select sent_at, date_trunc('minute', sent_at) as minute
    from processed_event
    where state = 'SENT' and sent_at >= date_trunc('minute', now()) - interval '59 minutes') p on p.minute = m.minute
group by m.minute
order by m.minute
