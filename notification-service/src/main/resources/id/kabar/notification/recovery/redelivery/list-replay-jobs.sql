-- The newest replay jobs, each with the number of its unclaimed emails (in_inbox). "queued" counts the dead letters that
-- the job has queued by their ReplayOutcome, and "today" counts the due ones by their current state. "begun_at" is when
-- the last of their attempts had begun at the latest.
with unreadable as materialized (
    -- The transaction that creates a job also records its failed attempts to read a record, so they have the job's time.
    select at, count(*) from attempt where letter_id is not null group by at
)
select j.id, kind, requested_by, reason, filter, per_second, state, letters, refused, refusals, cancelled, created_at, ended_by,
       case when state = 'CANCELLED' then ended_at else coalesce(begun_at, created_at) end as ended_at,
       queued, today,
       (select count(*) from inbox where job_id = j.id) as in_inbox,
       coalesce((select count from unreadable where at = j.created_at), 0) as unreadable
from (select * from replay_job where id < :before order by id desc limit :limit) j,
     lateral (
         with item as materialized (
             select i.due_at, letter.state,
                    least(d.settled_at, case when i.state = 'WAITING' then now() else coalesce(i.settled_at, i.due_at) end) as begun_at,
                    case when (select job_id from inbox where event_id = d.event_id) = j.id then 'WAITING'
                         -- Each replay sets replayed_at to its own due time. A cancelled one leaves no item or audit entry.
                         when (d.replayed_at > i.due_at) is true
                              and (exists (select from replay_item where letter_id = d.id and job_id > j.id offset 0)
                                   or exists (select from dead_letter_audit
                                              where letter_id = d.id and action in ('REPLAY', 'REDRIVE') and at > i.due_at offset 0))
                             then 'REPLAYED_AGAIN'
                         when letter.state = 'REPLAYED' then 'BEING_SENT'
                         when letter.state = 'OPEN' then 'FAILED_AGAIN'
                         when letter.state = 'DISCARDED' then 'DISCARDED'
                         -- The email has failed again, and a resend has resolved its dead letter.
                         when p.state = 'UNSENT' or is_reported_failure(d.cause) then 'REPLACED'
                         else 'SENT'
                    end as outcome
             from replay_item i
             cross join lateral (select * from dead_letter where id = i.letter_id offset 0) d
             left join lateral (select state from processed_event where event_id = d.event_id offset 0) p on true
             -- An erasure resolves a dead letter too, although its email was not sent.
             cross join lateral (
                 select case when d.state = 'RESOLVED' and p.state = 'ERASED' then 'DISCARDED' else d.state end as state) letter
             where i.job_id = j.id)
         select (select coalesce(json_object_agg(outcome, count), '{}')
                 from (select outcome, count(*) from item group by outcome) outcomes) as queued,
                (select json_object_agg(state, count)
                 from (select state, count(*) from item where due_at <= now() group by state) states) as today,
                (select max(begun_at) from item) as begun_at) counts
order by j.id desc
