-- Dead letters may have been replayed in the period that was lost. An email that was discarded after the
-- last recorded send may have been discarded after the restore, when it only looked unsent.
update processed_event e
set unknown_since = least(now(), greatest(last_failed_at, cast(:intactUntil as timestamptz))),
    unknown_provider = (select doubt_provider from ledger_checkpoint)
where event_id = any(:events) and state not in ('SENT', 'ERASED') and unknown_since is null
  and exists (
      select from dead_letter
      where event_id = e.event_id
        and (state in ('OPEN', 'REPLAYED')
             or state = 'DISCARDED' and expired_at is null and settled_at >= cast(:intactUntil as timestamptz))
      offset 0)
  and exists (select from possibly_sent_since(
      coalesce(copy_of, event_id), least(coalesce(paid_at, '-infinity'), received_at)) offset 0)
