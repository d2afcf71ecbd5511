select resolve_dead_letters(array[cast(:event as uuid)])
where not exists (select from standing_failure where event_id = :event offset 0)
