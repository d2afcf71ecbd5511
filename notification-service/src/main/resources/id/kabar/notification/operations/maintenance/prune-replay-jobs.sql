-- The items of a job are deleted with it, so it stays until all of them are audited.
delete from replay_job j
where ended_at < now() - cast(:retention as interval)
  and not exists (select from unaudited_replay where job_id = j.id offset 0)
