with candidate as materialized ( -- so that each payload is parsed once
    select event_id, since,
           case when cast(:to as text) is null then true else nullif(address_of_event(payload), :withheld) ~ :to end as matches
    from inbox
    where coalesce(type, :receipt) = any(:types)
      and since >= coalesce(cast(:since as timestamptz), '-infinity')
      and since < coalesce(cast(:until as timestamptz), 'infinity')
)
select count(*) as count, min(since) as oldest, max(since) as newest,
       trim_array(array_agg(event_id order by since), cast(greatest(count(*) - :limit, 0) as integer)) as first,
       (select count(*) from candidate where matches is null) as without_address
from candidate
where matches
