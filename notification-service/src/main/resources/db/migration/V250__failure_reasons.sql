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
