update incident
set message = case when cast(:failure as text) is not null then message end,
  failure = cast(:failure as text),
  post_after = now() + cast(:pause as interval)
where alert = :alert and message = :message
