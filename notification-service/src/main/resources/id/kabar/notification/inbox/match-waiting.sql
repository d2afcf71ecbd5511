select count(*) as count, min(since) as oldest, max(since) as newest,
       trim_array(array_agg(event_id order by since), cast(greatest(count(*) - :limit, 0) as integer)) as first
from inbox
where coalesce(type, :receipt) = any(:types)
  and since >= coalesce(cast(:since as timestamptz), '-infinity')
  and since < coalesce(cast(:until as timestamptz), 'infinity')
