-- The dead letters of a replay job are its items. Each gets its audit row once the job can no longer be cancelled for
-- it, so audit rows are neither dated in the future nor deleted.

-- Running instances lock these tables in several orders. Giving up early and starting again avoids a deadlock with them.
set local lock_timeout = '100ms';
do $$
begin
    loop
        begin
            lock table replay_job, dead_letter_audit, dead_letter in share row exclusive mode;
            lock table replay_item in access exclusive mode;
            exit;
        exception when lock_not_available then
            perform pg_sleep(0.2);
        end;
    end loop;
end $$;
set local lock_timeout = default;

-- Version 0.2.0 keeps a job's items in the audit table. The two triggers of this file let either version show and cancel
-- the jobs of the other, and can be dropped when 0.2.0 no longer has to run on this schema.
create function cancel_job_of_either_version() returns trigger language plpgsql as $$
declare
    -- The statement that cancelled the job has written the same transaction id into the dead letters that it reopened.
    reopened bigint[] := array(
        select id from dead_letter
        where state = 'OPEN' and xmin = (select xmin from replay_job where id = new.id));
begin
    delete from replay_item where job_id = new.id and letter_id = any(reopened);
    delete from dead_letter_audit where job_id = new.id and letter_id = any(reopened);
    return null;
end $$;

create trigger cancel_job_of_either_version
    after update of state on replay_job
    for each row when (new.state = 'CANCELLED')
    execute function cancel_job_of_either_version();

-- An item is WAITING until it is audited, and then REPLAYED. Cancelling deletes it.
alter table replay_item add column due_at timestamptz;

-- V30 and V42 have copied these to the jobs and the audit table.
delete from replay_item;

with stored as (
    select a.id, a.job_id, a.letter_id, a.at,
           a.at > now() or exists (select from inbox where event_id = d.event_id and job_id = a.job_id) as waiting
    from dead_letter_audit a
    join replay_job j on j.id = a.job_id
    join dead_letter d on d.id = a.letter_id
), moved as (
    delete from dead_letter_audit
    where id in (select id from stored where waiting)
)
insert into replay_item (job_id, position, letter_id, due_at, state)
select job_id, row_number() over (partition by job_id order by at, id), letter_id, at,
       case when waiting then 'WAITING' else 'REPLAYED' end
from stored;

-- The items that are due and have no audit row yet, as that row will read.
create view unaudited_replay as
select i.job_id, i.position, i.letter_id, i.due_at as at, j.requested_by as operator,
       case j.kind when 'REDRIVE' then 'REDRIVE' else 'REPLAY_FILTER' end as action, j.filter, j.reason
from replay_item i
join replay_job j on j.id = i.job_id
where i.state = 'WAITING' and i.due_at <= now();

-- What has been done with each dead letter so far.
create view dead_letter_action as
select letter_id, at, operator, action, reason, job_id
from dead_letter_audit
where letter_id is not null and at <= now() -- 0.2.0 dates its rows at their due times
union all
select letter_id, at, operator, action, reason, job_id
from unaudited_replay;

-- Each job with the number of its unclaimed emails, and its due dead letters counted by their current state.
create view replay_job_progress as
select j.*,
       (select count(*) from inbox where job_id = j.id) as in_inbox,
       (select json_object_agg(state, count)
        from (select state, count(*)
              from dead_letter
              where id in (select letter_id from replay_item where job_id = j.id and due_at <= now())
              group by state) counts) as today
from replay_job j;

create function add_items_of_older_version() returns trigger language plpgsql as $$
begin
    insert into replay_item (job_id, position, letter_id, due_at, state)
    select a.job_id, row_number() over (partition by a.job_id order by a.at, a.id), a.letter_id, a.at, 'REPLAYED'
    from added a
    join replay_job j on j.id = a.job_id
    join dead_letter d on d.id = a.letter_id
    where not exists (select from replay_item where job_id = a.job_id);
    return null;
end $$;

create trigger add_items_of_older_version
    after insert on dead_letter_audit
    referencing new table as added
    execute function add_items_of_older_version();
