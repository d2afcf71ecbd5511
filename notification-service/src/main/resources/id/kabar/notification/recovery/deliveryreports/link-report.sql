-- Checks the match again, because the email may have been sent since.
update delivery_report r
set event_id = :event, evidence = :evidence
where id = :id and num_nulls(event_id) = 1
  and (:evidence or exists (select from report_match where id = :id and event_id = :event offset 0))
  -- settle_as_sent deletes the failures that the shop's outbox has resolved, and the mailbox can return them again.
  and (kind not in ('BOUNCED', 'FAILED') or not exists (
      select from dead_letter d
      where d.event_id = :event and is_reported_failure(d.cause) and d.state = 'RESOLVED' and r.at <= d.settled_at
        and d.last_failed_at <= (select lost_until from ledger_checkpoint where only_row)
      offset 0))
