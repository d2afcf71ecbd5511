select count(*) as emails,
       greatest(0, extract(epoch from now() - min(since) filter (where not reported)) * 1000)::bigint as oldest,
       greatest(0, extract(epoch from now() - min(due_at) filter (where not reported)) * 1000)::bigint as overdue
from inbox
