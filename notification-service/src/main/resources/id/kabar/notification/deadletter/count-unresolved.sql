select count(*) as count, coalesce(extract(epoch from now() - min(last_failed_at)), 0)::float8 as seconds
from dead_letter
where state = 'OPEN'
