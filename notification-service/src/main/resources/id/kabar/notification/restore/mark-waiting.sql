-- The key window starts at the earliest time at which the email can have been sent.
select count(*) filter (where mark_possibly_sent(event_id, greatest(doubt.since, cast(:intactUntil as timestamptz))))
from inbox i, possibly_sent_since(
    coalesce(copy_of, event_id), least(i.since, coalesce(occurred_at, origin_at)), missing => :recovered) doubt
where event_id = any(:events)
