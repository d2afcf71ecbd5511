-- Leaves out replay jobs, which may be paced over hours. Without idempotency keys it also leaves out emails whose
-- unknown attempt now lies in the future: they would be sent again.
update inbox i
set due_at = now()
where due_at > now() + cast(:maxDelay as interval)
  and job_id is null
  and (due_at > now() + cast(:maxSharedPause as interval) + interval '1 minute' or not exists (
      select from failed_call where event_id = i.event_id and shared_at is not null offset 0))
  and (:idempotent or not exists (
      select from processed_event where event_id = i.event_id and unknown_since > now() offset 0))
