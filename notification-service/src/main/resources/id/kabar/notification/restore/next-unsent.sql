(select event_id from inbox where event_id > :after order by event_id limit 1000)
union
(select event_id from dead_letter where event_id > :after order by event_id limit 1000)
order by 1
limit 1000
