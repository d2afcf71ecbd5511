-- A reported failure stays open: its email counts as sent, but has not arrived.
update dead_letter d
set state = 'RESOLVED', settled_at = now()
where (state = 'OPEN' or state = 'REPLAYED')
  and not is_reported_failure(cause)
  and (select state from processed_event where event_id = d.event_id) in ('SENT', 'ERASED')
