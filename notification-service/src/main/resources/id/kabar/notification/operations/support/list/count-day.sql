-- The emails that were received on one day. Those that are erased, or that Kabar will still send, are in neither count.
with accepted as (
    select exists (select from delivery_report where event_id = p.event_id and kind in ('BOUNCED', 'FAILED') offset 0) -- reads only an index
           and exists (select from standing_failure where event_id = p.event_id offset 0)
           or event_id in ( -- a restore recovers the dead letter of a bounce, but not its report
               select event_id from dead_letter
               where email_received_at >= :since and email_received_at < :until and state = 'OPEN' and is_reported_failure(cause)) as failed
    from (select event_id, state from processed_event
          where owner is null and coalesce(type, 'id.kabar.OrderPaid.v1') = any(cast(:types as text[]))
            and coalesce(received_at, created_at) >= :since and coalesce(received_at, created_at) < :until
          offset 0) p -- leaves the planner only the index by type and time
    where state = 'SENT'
    offset 0
), not_accepted as (
    select true as failed
    from dead_letter d
    where email_received_at >= :since and email_received_at < :until
      and not exists (select from processed_event where event_id = d.event_id and state = 'SENT' offset 0)
      and (select status from email_status(event_id)) in ('DEAD_LETTER', 'DISCARDED')
      and 'KABAR' <> (
          select next_actor
          from dead_letter_status(:maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
          where id = d.id)
)
select count(*) filter (where not failed) as sent, count(*) filter (where failed) as failed
from (table accepted union all table not_accepted) emails
