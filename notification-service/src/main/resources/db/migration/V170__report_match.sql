-- Each delivery report with the email that it is about, provided that this installation can have sent its message.
-- The event id does not prove that: a staging copy derives the same one.
create view report_match as
select r.id, r.kind, r.message_id, r.at, r.received_at, r.event_id as linked_event_id,
       e.event_id, e.state = 'SENT' as sent
from delivery_report r
cross join lateral (
    -- The event id takes precedence, because the message id is lost together with a response.
    select * from processed_event where event_id = r.reported_event_id
    union all
    select * from processed_event
    where r.reported_event_id is null and provider_message_id = nullif(r.message_id, '')
    limit 1) e
where case
    -- An unsent email needs an earlier attempt whose outcome is unknown, and a sent one its recorded message id.
    when e.state <> 'SENT' then r.received_at >= least(
        e.unknown_since, e.overridden_unknown_since,
        (select min(at) from attempt where event_id = e.event_id and outcome_unknown))
    when r.message_id <> '' and r.message_id = btrim(e.provider_message_id, '<>') then true
    -- A report can overtake the provider's response only briefly.
    when r.received_at < greatest(e.created_at, e.last_failed_at, e.sent_at - interval '10 s') then false
    when '' in (r.message_id, e.provider_message_id) then true
    -- A mail server may reply with another id than its reports use, so its id counts only once a report has repeated it.
    else coalesce(e.provider, 'smtp') = 'smtp' and not exists (
        select from delivery_report where event_id = e.event_id and message_id = e.provider_message_id offset 0)
end;
