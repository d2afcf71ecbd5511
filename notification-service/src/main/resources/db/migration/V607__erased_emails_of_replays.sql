create or replace view replay_job_progress as
select j.*,
       (select count(*) from inbox where job_id = j.id) as in_inbox,
       (select json_object_agg(state, count)
        -- An erasure resolves a dead letter too, although its email was not sent.
        from (select case when d.state = 'RESOLVED'
                               and (select state from processed_event where event_id = d.event_id) = 'ERASED'
                          then 'DISCARDED' else d.state
                     end as state,
                     count(*)
              from dead_letter d
              where id in (select letter_id from replay_item where job_id = j.id and due_at <= now())
              group by 1) counts) as today
from replay_job j;
