-- The newest replay jobs, each with the number of its unclaimed emails (in_inbox). "queued" counts the dead letters that
-- the job has queued by their ReplayOutcome, and "today" counts the due ones by their current state.
with unreadable as materialized (
    -- The transaction that creates a job also records its failed attempts to read a record, so they have the job's time.
    select at, count(*) from attempt where letter_id is not null group by at
)
select j.*, counts.*,
       (select count(*) from inbox where job_id = j.id) as in_inbox,
       coalesce((select count from unreadable where at = j.created_at), 0) as unreadable
from (select * from replay_job where id < :before order by id desc limit :limit) j,
     lateral (
         with item as materialized (
             select i.due_at, letter.state,
                    case when (select job_id from inbox where event_id = d.event_id) = j.id then 'WAITING'
                         -- Each replay sets replayed_at to its own due time. A cancelled one reopens it without a failure.
                         when d.replayed_at > i.due_at and (d.state <> 'OPEN' or d.last_failed_at >= d.replayed_at) then 'REPLAYED_AGAIN'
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
                 from (select state, count(*) from item where due_at <= now() group by state) states) as today) counts
order by j.id desc
