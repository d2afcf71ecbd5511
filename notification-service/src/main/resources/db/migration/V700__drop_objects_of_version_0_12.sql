-- Only version 0.12.0 read the view, and only the view read the columns. No job is stored as RUNNING, which both indexes select.
call lock_for_migration('replay_job');

drop view replay_job_progress;
drop index replay_job_by_due_time, replay_job_one_redrive;
alter table replay_job drop column replayed, drop column waits_for, drop column due_at;
