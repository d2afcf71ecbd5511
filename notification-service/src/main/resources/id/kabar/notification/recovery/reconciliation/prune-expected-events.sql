delete from expected_event
where event_id = any (array(
  select event_id from expected_event
  where not pending and occurred_at < now() - cast(:retention as interval)
  order by occurred_at
  limit :limit))
