-- A FailureReason, or null if the cause is all that rules need. The detail is only for people.
alter table dead_letter add column reason text;

-- Versions up to 0.3.0 stored only the detail. Their sentences are fixed, and nothing else may parse one.
create function reason_of_older_version(cause text, detail text) returns text language sql immutable
return case when cause not in ('UNEXPECTED', 'OUTCOME_UNKNOWN') then null
            when starts_with(detail, 'order-service has no such ') then 'REQUEST_LOST'
            when starts_with(detail, 'Waiting for the templates of ') then 'TEMPLATES_MISSING'
            when starts_with(detail, 'Template ') then 'TEMPLATE_FAILED'
       end;

update dead_letter
set reason = reason_of_older_version(cause, detail)
where reason_of_older_version(cause, detail) is not null;

drop function open_dead_letter;

-- The only insert into dead_letter. An event has one dead letter, which a further failure reopens if the caller says so.
-- Returns its id, or null if nothing changed. An unreadable record has no event id, and needs a reference.
create function open_dead_letter(
    event_id uuid, order_id uuid, cause text, detail text, attempts integer,
    first_failed_at timestamptz, last_failed_at timestamptz, reopen boolean,
    record_key bytea default null, payload bytea default null, headers json default '[]',
    origin_topic text default null, origin_partition integer default null,
    origin_offset bigint default null, origin_at timestamptz default null,
    reference text default null, dead_letter_partition integer default null, dead_letter_offset bigint default null,
    reason text default null)
returns bigint language sql
begin atomic
    insert into dead_letter
        (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at,
         record_key, payload, headers, origin_topic, origin_partition, origin_offset, origin_at,
         dead_letter_partition, dead_letter_offset, reason)
    values (coalesce(reference, 'event:' || event_id::text), event_id, order_id, cause, detail, 'OPEN', attempts,
            first_failed_at, last_failed_at,
            record_key, payload, headers, origin_topic, origin_partition, origin_offset, origin_at,
            dead_letter_partition, dead_letter_offset, reason)
    on conflict (reference) do update
    set state = 'OPEN',
        settled_at = null,
        cause = excluded.cause,
        reason = excluded.reason,
        detail = excluded.detail,
        attempts = excluded.attempts,
        last_failed_at = excluded.last_failed_at,
        dead_letter_partition = excluded.dead_letter_partition,
        dead_letter_offset = excluded.dead_letter_offset
    where reopen
    returning id;
end;

-- Moves an email whose claim was released from the inbox to the dead letters. Returns false if it was not in the inbox.
create function move_to_dead_letters(entry processed_event, cause text, reason text, detail text, reopen boolean)
returns boolean language plpgsql as $$
declare
    email inbox;
begin
    delete from inbox where event_id = entry.event_id returning * into email;
    if not found then
        return false;
    end if;
    perform open_dead_letter(
        email.event_id, email.order_id, cause, detail, entry.attempts, entry.first_failed_at, now(), reopen,
        email.record_key, email.payload, email.headers,
        email.origin_topic, email.origin_partition, email.origin_offset, email.origin_at, reason => reason);
    return true;
end $$;

-- Only instances of 0.3.0 call this form, during a rolling upgrade or after a rollback.
create or replace function move_to_dead_letters(entry processed_event, cause text, detail text, reopen boolean)
returns boolean language plpgsql as $$
begin
    return move_to_dead_letters(entry, cause, reason_of_older_version(cause, detail), detail, reopen);
end $$;

-- Dead-letters an email that the caller has taken over, without an attempt.
create or replace function withdraw_email(event uuid, cause text, detail text, reopen boolean)
returns boolean language plpgsql as $$
declare
    entry processed_event;
begin
    update processed_event
    set state = 'UNSENT', owner = null, claim_expires_at = null, unsent_claim = null,
        first_failed_at = coalesce(first_failed_at, now()), last_failed_at = now()
    where event_id = event
    returning * into strict entry;
    return move_to_dead_letters(entry, cause, null, detail, reopen);
end $$;

-- Another column in its result would fail the prepared statements of running instances.
comment on function dead_letter_overview is 'Only version 0.3.0 calls this function. dead_letter_status replaces it.';

-- Each dead letter without its record, with what the ledger and the settings allow to be done with it.
-- The planner inlines it, so the caller's conditions use the indexes.
create function dead_letter_status(
    max_replays integer, max_redrives integer, backoff interval, max_backoff interval, key_windows json)
returns table (
    id bigint, event_id uuid, order_id uuid, cause text, detail text, state text,
    attempts integer, replays integer, redrives integer, first_failed_at timestamptz, last_failed_at timestamptz,
    headers json, type text, origin_topic text, origin_partition integer, origin_offset bigint, origin_at timestamptz,
    quarantined boolean, redrives_automatically boolean, next_retry_at timestamptz, refusal text, reason text)
language sql stable as $$
    select d.id, d.event_id, d.order_id, d.cause, d.detail, d.state,
           d.attempts, d.replays, d.redrives, d.first_failed_at, d.last_failed_at,
           d.headers, p.type, d.origin_topic, coalesce(d.origin_partition, 0), coalesce(d.origin_offset, 0), d.origin_at,
           quarantined, awaits_provider or awaits_templates,
           case when awaits_provider
                then d.last_failed_at + least(backoff * (power(2, least(d.redrives, 20)) - 1), max_backoff)
           end,
           coalesce(obstacle, case when quarantined then 'TOO_MANY_REPLAYS' end),
           d.reason
    from dead_letter d
    left join lateral (select * from processed_event where event_id = d.event_id offset 0) p on true
    cross join lateral (
        select case when d.state = 'OPEN' and is_reported_failure(d.cause) then
                        case when is_resent(d.event_id) then 'ALREADY_RESENT'
                             when d.cause = 'BOUNCED' then 'ADDRESS_REFUSED'
                        end
                    when p.state = 'SENT' and d.state in ('OPEN', 'REPLAYED') then 'ALREADY_SENT'
                    when d.state = 'REPLAYED' then 'ON_ITS_WAY'
                    when d.state <> 'OPEN' then 'NOT_OPEN'
                    when p.unknown_since is not null
                         and not idempotency_key_is_valid(p.unknown_since, p.unknown_provider, key_windows)
                        then 'OUTCOME_UNKNOWN'
               end as obstacle) replay
    cross join lateral (
        select d.state = 'OPEN' and d.replays >= max_replays as quarantined,
               awaits_redrive(d.state, d.cause, d.redrives, max_redrives)
                   and obstacle is null and d.event_id is not null as awaits_provider,
               d.state = 'OPEN' and d.cause = 'UNEXPECTED' and d.reason is not distinct from 'TEMPLATES_MISSING'
                   and obstacle is null and d.event_id is not null as awaits_templates) limits
$$;
