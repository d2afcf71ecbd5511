-- An erasure resolves a dead letter too, although its email was not sent.
select j.*,
       (select count(*)
        from replay_item i
        cross join lateral (select event_id from dead_letter where id = i.letter_id and state = 'RESOLVED' offset 0) d
        where i.job_id = j.id and i.due_at <= now()
          and (select state from processed_event where event_id = d.event_id) = 'ERASED') as erased
from replay_job_progress j
