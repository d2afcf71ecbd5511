-- Removes the oldest entries, so that one which commits late is found next time, and returns their outcomes or null.
-- A restored ledger must not overwrite outcomes that it has not read.
with finished as (
    delete from finished_email
    where id = any(array(select id from finished_email order by id limit :limit))
      and (select ledger_status(server, position, :seen) <> 'UNVERIFIED' and wanted_at is null
           from ledger_checkpoint, outcome_recovery)
    returning event_id
)
select original as event_id,
       (select outcome from email_outcome(original) where original is distinct from r.event_id) as outcome
from finished f
left join lateral (select * from resend where event_id = f.event_id offset 0) r on true
cross join coalesce(r.original_id, f.event_id) as original
