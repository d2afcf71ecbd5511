-- The statement of version 0.2.0.
with waiting as (
    delete from inbox
    where job_id = :job
    returning event_id
), reopened as (
    update dead_letter
    set state = 'OPEN', replays = greatest(0, replays - 1)
    where event_id = any(array(select event_id from waiting)) and state = 'REPLAYED'
    returning id
), unaudited as (
    delete from dead_letter_audit
    where job_id = :job and letter_id = any(array(select id from reopened))
), cancelled as (
    update replay_job
    set state = 'CANCELLED', ended_at = now(), ended_by = :operator, cancelled = (select count(*) from waiting)
    where id = :job
      and exists (select from waiting)
    returning *
)
insert into dead_letter_audit (operator, action, filter, count, reason, job_id)
select :operator, 'CANCEL', filter, cancelled, cast(:reason as text), id
from cancelled
