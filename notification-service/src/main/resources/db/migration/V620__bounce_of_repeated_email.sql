-- The bounce of an email that was repeated after an unknown outcome is replayed only by force.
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
           coalesce(obstacle, case when quarantined then 'TOO_MANY_REPLAYS' end),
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
