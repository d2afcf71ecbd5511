-- Either event of a repeated report may already be waiting, and the other may have been sent.
with recorded as materialized (
    select event_id, record_report(report_key, event_id) as other
    from json_to_recordset(cast(:reports as json)) as n (report_key uuid, event_id uuid)
    where report_key is not null
    order by report_key
)
select count(*) filter (where withhold_repeated_report(event_id, other))
     + count(*) filter (where withhold_repeated_report(other, event_id))
from recorded
