-- Without its discarded dead letter, an unsent event would be sent when it is redelivered.
with due as materialized (
    select id from dead_letter d
    where settled_at < now() - cast(:retention as interval)
      and (select state from processed_event where event_id = d.event_id) is distinct from 'UNSENT'
      -- While the mailbox can return its bounce, link-report.sql needs a failure that a restore has resolved.
      and (is_reported_failure(cause) and state = 'RESOLVED' and settled_at > now() - cast(:lookBack as interval)
           and last_failed_at <= (select lost_until from ledger_checkpoint where only_row)) is not true
    order by settled_at
    limit :batch
)
-- The audit entries stay, but an erasure could no longer find their reasons.
delete from dead_letter
where id = any(cast((select blank_reasons(array(select id from due))) as bigint[]))
