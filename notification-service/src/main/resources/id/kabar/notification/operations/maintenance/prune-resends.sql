-- The row links a resend to its original, for as long as the ledger or a dead letter has the resend.
-- It also shows that a closed dead letter was replaced rather than abandoned.
delete from resend r
where at < now() - cast(:retention as interval)
  and not exists (select from processed_event where event_id = r.event_id offset 0)
  and not exists (
      select from dead_letter
      where order_id = r.order_id and (event_id = r.event_id or settled_at is not null)
      offset 0)
