-- Some providers report whole seconds, so ties are common.
select *, exists (select from standing_failure where id = r.id) as standing_failure
from delivery_report r
where event_id = any(:emails)
order by at, array_position(array['ACCEPTED', 'DELAYED', 'DELIVERED'], kind), kind
