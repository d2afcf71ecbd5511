-- The row links a resend to its original for as long as the ledger has the resend.
delete from resend r
where at < now() - cast(:retention as interval)
  and not exists (select from processed_event where event_id = r.event_id offset 0)
