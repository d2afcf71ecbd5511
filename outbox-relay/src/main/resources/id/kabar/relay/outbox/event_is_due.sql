-- Whether event e may be published now: it is not parked, its retry time has come, and no rejected
-- event of its aggregate waits before it.
e.parked_at is null and (e.due_at is null or e.due_at <= now())
and not exists (
  select from outbox_event rejected
  where rejected.bucket = e.bucket and rejected.aggregate_id = e.aggregate_id
    and rejected.position < e.position and rejected.attempts > 0
    and (rejected.parked_at is not null or rejected.due_at > now()))
