-- Reopens the dead letters whose emails were not claimed yet. Writes one row if there were any.
with waiting as (
    delete from inbox
    where job_id = :job
    returning event_id
), reopened as materialized (
    select cancel_replays(array(select event_id from waiting)) as ids
), unknown_again as (
    update processed_event
    set unknown_since = overridden_unknown_since, unknown_provider = 'unknown'
    where event_id = any(array(select event_id from waiting))
      and state = 'UNSENT' and unknown_since is null and overridden_unknown_since is not null
), unlisted as (
    delete from replay_item
    where job_id = :job and letter_id = any(array(select unnest(ids) from reopened))
), cancelled as (
    update replay_job
    set state = 'CANCELLED', ended_at = now(), ended_by = :operator, cancelled = (select count(*) from waiting)
    from reopened -- a query that nothing reads would not run
    where id = :job and exists (select from waiting)
    returning *
)
insert into dead_letter_audit (operator, action, filter, count, reason, job_id)
select :operator, 'CANCEL', filter, cancelled, cast(:reason as text), id
from cancelled
