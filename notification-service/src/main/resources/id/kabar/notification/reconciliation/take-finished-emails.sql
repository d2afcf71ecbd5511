-- Removes the oldest entries, so that one which commits late is found next time, and returns their outcomes or null.
-- A restored ledger must not overwrite outcomes that it has not read.
with finished as (
    delete from finished_email
    where id = any(array(select id from finished_email order by id limit :limit))
      and (select verified and wanted_at is null from ledger_state, outcome_recovery)
    returning event_id
)
select f.event_id,
       case when p.copy_of is not null or exists (select from resend where event_id = f.event_id offset 0) then null
            when is_reported_failure(d.cause) and (d.state <> 'RESOLVED' or is_resent(f.event_id)) then 'failed'
            when p.state in ('SENT', 'ERASED') then lower(p.state)
            -- Without a payload, the event was lost, and it is sent when the shop reports it again.
            when (select status from email_status(f.event_id)) = 'DISCARDED' and d.payload is distinct from '' then 'discarded'
       end as outcome
from finished f
left join lateral (select * from processed_event where event_id = f.event_id offset 0) p on true
left join lateral (select * from dead_letter where event_id = f.event_id limit 1) d on true
