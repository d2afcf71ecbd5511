-- Audits each item that is due and no longer waits in the inbox under its job, where a cancellation would find it.
with reached as materialized (
    select *
    from unaudited_replay r
    where r.job_id is distinct from (
        select job_id from inbox where event_id = (select event_id from dead_letter where id = r.letter_id))
    for no key update skip locked -- also locks the job, so that an erasure of its reason waits for these rows
), audited as (
    insert into dead_letter_audit (at, operator, action, letter_id, filter, count, reason, job_id)
    select at, operator, action, letter_id, filter, 1, reason, job_id
    from reached
    order by job_id, position
)
update replay_item i
set state = 'REPLAYED', settled_at = now()
from reached r
where i.job_id = r.job_id and i.position = r.position
