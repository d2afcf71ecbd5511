-- Sorted, so that overlapping batches cannot deadlock. A repeated report changes nothing.
insert into delivery_report (id, message_id, kind, at, detail, reported_event_id, received_at)
select id, "messageId", kind, at, nullif(detail, ''), "eventId", least(now(), cast(:receivedBy as timestamptz))
from json_to_recordset(cast(:reports as json))
    as r (id text, "messageId" text, kind text, at timestamptz, detail text, "eventId" uuid)
order by id
on conflict (id) do nothing
returning id
