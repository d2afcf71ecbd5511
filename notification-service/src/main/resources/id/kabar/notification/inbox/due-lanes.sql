select lane.priority = 'BULK' as bulk, size.large
from (values ('SECRET'), ('ORDINARY'), ('BULK')) lane (priority), (values (false), (true)) size (large)
where (select due_at <= now()
       from inbox
       where priority = lane.priority and large = size.large
       order by due_at at time zone 'UTC' -- as in the index
       limit 1)
