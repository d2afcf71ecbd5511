-- A report without an email is kept for at least an hour. An older one, which only the mailbox returns, may have been
-- counted and pruned before.
select kind, event_id is null and reported_event_id is not null as ignored
from delivery_report
where id = any(:ids) and (event_id is not null or received_at > now() - interval '1 hour')
