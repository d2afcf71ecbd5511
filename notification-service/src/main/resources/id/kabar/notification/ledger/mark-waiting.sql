-- The key window starts at the earliest time at which the email can have been sent.
select count(*) filter (where mark_possibly_sent(event_id, greatest(earliest.at, cast(:intactUntil as timestamptz))))
from inbox, first_occurrence(coalesce(copy_of, event_id), occurred_at) earliest
where event_id = any(:events)
  and least(since, coalesce(earliest.at, origin_at))
      <= (select case when :recovered then restarted_at else lost_until end from ledger_checkpoint)
