update incident
set open = :open,
  differs_since = cast(:differsSince as timestamptz),
  observed_at = cast(:observedAt as timestamptz),
  message = case when :unposted then coalesce(cast(:message as text), message) end,
  announced_at = case when cast(:message as text) is null then announced_at else now() end,
  failure = case when :unposted then failure end
where alert = :alert
