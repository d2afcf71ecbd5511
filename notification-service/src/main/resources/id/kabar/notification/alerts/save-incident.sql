update incident
set open = :open,
  differs_since = cast(:differsSince as timestamptz),
  observed_at = now(),
  message = coalesce(cast(:message as text), message)
where alert = :alert
