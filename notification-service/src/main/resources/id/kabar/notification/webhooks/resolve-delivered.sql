update dead_letter
set state = 'RESOLVED', settled_at = now()
where reference = 'event:' || cast(:event as text) and state = 'OPEN'
  and not exists (select from standing_failure where event_id = :event offset 0)
