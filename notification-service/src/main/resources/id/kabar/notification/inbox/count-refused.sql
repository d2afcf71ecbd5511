select count(*), coalesce(max(shared_at) filter (where shared_at < now() - interval '30 s'), 'epoch') as latest_at
from failed_call f
where shared_at is not null and exists (select from inbox where event_id = f.event_id offset 0)
