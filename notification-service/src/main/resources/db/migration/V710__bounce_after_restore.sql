-- Whether an email has a reported failure that is neither resolved nor resent, and is from before the end of a period
-- that a restore has lost. A resend may have arrived in that period. This is derived when reading, because a report can
-- arrive before the restore is detected.
create function may_have_lost_resend(event uuid) returns boolean language plpgsql stable set enable_seqscan = off as $$
begin
    if (select lost_until is null from ledger_checkpoint where only_row) then
        return false;
    end if;
    return exists (
        select
        from dead_letter d
        left join lateral (select * from processed_event where event_id = event offset 0) p on true
        where d.event_id = event and is_reported_failure(d.cause) and d.state <> 'RESOLVED'
          -- Each of these times can be the only one that the restore has left. Without the pruned ledger row, only the
          -- arrival is known, which the recovery may have delayed.
          and exists (select from possibly_sent_since(event, least(
                  p.paid_at, p.received_at, p.sent_at, (select min(at) from delivery_report where event_id = event),
                  case when p.event_id is null then d.email_received_at - interval '7 days' end))))
       and not is_resent(event);
end $$;

create or replace function dead_letter_status(
    max_replays integer, max_redrives integer, backoff interval, max_backoff interval, key_windows json)
returns table (
    id bigint, event_id uuid, order_id uuid, cause text, detail text, state text,
    attempts integer, replays integer, redrives integer, first_failed_at timestamptz, last_failed_at timestamptz,
    headers json, type text, origin_topic text, origin_partition integer, origin_offset bigint, origin_at timestamptz,
    quarantined boolean, redrives_automatically boolean, next_retry_at timestamptz, refusal text, reason text,
    next_actor text)
language sql stable as $$
    select d.id, d.event_id, d.order_id, d.cause, d.detail, d.state,
           d.attempts, d.replays, d.redrives, d.first_failed_at, d.last_failed_at,
           d.headers, p.type, d.origin_topic, coalesce(d.origin_partition, 0), coalesce(d.origin_offset, 0), d.origin_at,
           quarantined, awaits_provider or awaits_templates,
           case when awaits_provider
                then d.last_failed_at + least(backoff * (power(2, least(d.redrives, 20)) - 1), max_backoff)
           end,
           -- Not a part of "obstacle", so that a caller who needs only next_actor is spared the function's look-ups.
           case when d.state = 'OPEN' and is_reported_failure(d.cause) and may_have_lost_resend(d.event_id) then 'OUTCOME_UNKNOWN'
                else coalesce(obstacle, case when quarantined then 'TOO_MANY_REPLAYS' end)
           end,
           d.reason,
           case when obstacle in ('NOT_OPEN', 'ALREADY_SENT', 'ALREADY_RESENT') or p.state = 'ERASED' then 'NOBODY'
                when obstacle = 'ON_ITS_WAY' or awaits_provider
                     or exists (select from inbox where event_id = d.event_id offset 0) then 'KABAR'
                else 'PERSON' -- also if it awaits templates: Kabar retries only after a person has added them
           end
    from dead_letter d
    left join lateral (select * from processed_event where event_id = d.event_id offset 0) p on true
    cross join lateral (
        select case when p.state = 'SENT' and (d.state = 'REPLAYED' or d.state = 'OPEN' and not is_reported_failure(d.cause))
                        then 'ALREADY_SENT'
                    when d.state = 'OPEN' and (
                            select is_resent(d.event_id) -- not inlined, so it is called only if a resend can match
                            where exists (select from resend where order_id = d.order_id)
                               or exists (select from resend where original_id = d.event_id))
                        then 'ALREADY_RESENT'
                    when d.state = 'OPEN' and is_reported_failure(d.cause) then
                        case when p.overridden_unknown_since is not null then 'OUTCOME_UNKNOWN' -- another copy may have arrived
                             when d.cause = 'BOUNCED' then 'ADDRESS_REFUSED'
                        end
                    when d.state = 'REPLAYED' then 'ON_ITS_WAY'
                    when d.state <> 'OPEN' then 'NOT_OPEN'
                    when p.unknown_since is not null
                         and not idempotency_key_is_valid(p.unknown_since, p.unknown_provider, key_windows)
                        then 'OUTCOME_UNKNOWN'
               end as obstacle
        offset 0) replay -- evaluated once per row
    cross join lateral (
        select d.state = 'OPEN' and d.replays >= max_replays as quarantined,
               awaits_redrive(d.state, d.cause, d.redrives, max_redrives)
                   and obstacle is null and d.event_id is not null as awaits_provider,
               d.state = 'OPEN' and d.cause = 'UNEXPECTED' and d.reason is not distinct from 'TEMPLATES_MISSING'
                   and obstacle is null and d.event_id is not null as awaits_templates) limits
$$;

create or replace view report_match as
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
    -- A report can overtake the provider's response only briefly. After a restore, the send can precede the ledger row.
    when r.received_at < least(e.sent_at, greatest(e.created_at, e.last_failed_at, e.sent_at - interval '10 s')) then false
    when '' in (r.message_id, e.provider_message_id) then true
    -- A mail server may reply with another id than its reports use, so its id counts only once a report has repeated it.
    else coalesce(e.provider, 'smtp') = 'smtp' and not exists (
        select from delivery_report where event_id = e.event_id and message_id = e.provider_message_id offset 0)
end;
