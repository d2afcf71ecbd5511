-- A reported failure stays open: its email counts as sent, but has not arrived.
update dead_letter d
set state = 'RESOLVED', settled_at = now()
where (state = 'OPEN' or state = 'REPLAYED')
  and cause not in ('BOUNCED', 'NOT_SENT_BY_PROVIDER')
  and (select state from processed_event where event_id = d.event_id) in ('SENT', 'ERASED')
