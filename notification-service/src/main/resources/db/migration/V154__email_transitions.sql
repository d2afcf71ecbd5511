-- The transitions of an email that several statements share.

-- Adds an unsent email. Only this function and claim_emails insert into the ledger. Returns false if the event is there.
create function add_to_ledger(
    event_id uuid, order_id uuid, type text,
    sequence integer default null, follows uuid default null, copy_of uuid default null,
    occurred_at timestamptz default null, received_at timestamptz default null, failed_at timestamptz default null,
    unknown_since timestamptz default null, unknown_provider text default null)
returns boolean language plpgsql as $$
begin
    insert into processed_event
        (event_id, order_id, state, attempts, type, sequence, follows, copy_of, paid_at, received_at,
         first_failed_at, last_failed_at, unknown_since, unknown_provider)
    values (event_id, order_id, 'UNSENT', 0, type, sequence, follows, copy_of, occurred_at, received_at,
            failed_at, failed_at, unknown_since, unknown_provider)
    on conflict do nothing;
    return found;
end $$;

create function add_waiting_to_ledger(event uuid) returns boolean language plpgsql as $$
begin
    return (select add_to_ledger(event_id, order_id, type, sequence, follows, copy_of, occurred_at, since)
            from inbox
            where event_id = event);
end $$;

-- The only insert into dead_letter. An event has one dead letter, which a further failure reopens if the caller says so.
-- Returns its id, or null if nothing changed. An unreadable record has no event id, and needs a reference.
create function open_dead_letter(
    event_id uuid, order_id uuid, cause text, detail text, attempts integer,
    first_failed_at timestamptz, last_failed_at timestamptz, reopen boolean,
    record_key bytea default null, payload bytea default null, headers json default '[]',
    origin_topic text default null, origin_partition integer default null,
    origin_offset bigint default null, origin_at timestamptz default null,
    reference text default null, dead_letter_partition integer default null, dead_letter_offset bigint default null)
returns bigint language sql
begin atomic
    insert into dead_letter
        (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at,
         record_key, payload, headers, origin_topic, origin_partition, origin_offset, origin_at,
         dead_letter_partition, dead_letter_offset)
    values (coalesce(reference, 'event:' || event_id::text), event_id, order_id, cause, detail, 'OPEN', attempts,
            first_failed_at, last_failed_at,
            record_key, payload, headers, origin_topic, origin_partition, origin_offset, origin_at,
            dead_letter_partition, dead_letter_offset)
    on conflict (reference) do update
    set state = 'OPEN',
        settled_at = null,
        cause = excluded.cause,
        detail = excluded.detail,
        attempts = excluded.attempts,
        last_failed_at = excluded.last_failed_at,
        dead_letter_partition = excluded.dead_letter_partition,
        dead_letter_offset = excluded.dead_letter_offset
    where reopen
    returning id;
end;

-- Locks the ledger row of an email whose inbox row the caller has locked. Returns false if the email is finished or has
-- a live claim. An expired claim that may have reached the provider is recorded as an attempt with an unknown outcome.
create function take_over_email(event uuid, lifetime interval) returns boolean language plpgsql as $$
declare
    entry processed_event;
begin
    if add_waiting_to_ledger(event) then
        return true;
    end if;
    select * into entry from processed_event where event_id = event for update;
    if not found or entry.state in ('SENT', 'ERASED') or claim_is_live(entry.claim_expires_at, lifetime) then
        return false;
    end if;
    if entry.state = 'SENDING' and entry.unsent_claim is distinct from entry.owner then
        insert into attempt (event_id, number, at, cause, detail, provider, outcome_unknown)
        values (event, entry.attempts, greatest(entry.unknown_since, entry.claim_expires_at - lifetime),
                'OUTCOME_UNKNOWN', 'the claim expired before a result was recorded',
                split_part(entry.unknown_provider, '@', 1), true)
        on conflict do nothing;
    end if;
    return true;
end $$;

-- The only claim, of emails whose inbox rows the caller has locked. Returns those that could be taken over, each with its
-- earlier unknown outcomes. With sending_through, the claim also records that this provider may have the emails.
create function claim_emails(events uuid[], claim text, lifetime interval, sending_through text)
returns table (event uuid, unknown_since timestamptz, unknown_provider text, unknown_attempts bigint)
language plpgsql as $$
#variable_conflict use_column
declare
    earlier processed_event[] := array(select p from processed_event p where event_id = any(events) for update);
    known uuid[] := array(select event_id from unnest(earlier));
    taken_over uuid[] := array(select event_id from unnest(earlier) where take_over_email(event_id, lifetime));
begin
    -- A first claim writes its ledger row once, instead of adding and then updating it.
    return query
    with claimed as (
        insert into processed_event as e
            (event_id, order_id, state, owner, claim_expires_at, attempts, unsent_claim, unknown_since, unknown_provider,
             type, sequence, follows, copy_of, paid_at, received_at, origin_partition, origin_offset, origin_at)
        select event_id, order_id, 'SENDING', claim, now() + lifetime, 1, case when sending_through is null then claim end,
               case when sending_through is not null then now() end, sending_through,
               type, sequence, follows, copy_of, occurred_at, since, origin_partition, origin_offset, origin_at
        from inbox
        where event_id = any(events) and (event_id <> all(known) or event_id = any(taken_over))
        on conflict (event_id) do update
        set state = 'SENDING',
            owner = excluded.owner,
            claim_expires_at = excluded.claim_expires_at,
            attempts = e.attempts + case when e.unsent_claim = e.owner then 0 else 1 end,
            unsent_claim = excluded.unsent_claim,
            unknown_since = coalesce(e.unknown_since, excluded.unknown_since),
            unknown_provider = case when e.unknown_since is null then excluded.unknown_provider else e.unknown_provider end,
            order_id = excluded.order_id, -- changes if order-service lost the order and it was reported again
            type = coalesce(e.type, excluded.type),
            sequence = coalesce(e.sequence, excluded.sequence),
            follows = coalesce(e.follows, excluded.follows),
            copy_of = coalesce(e.copy_of, excluded.copy_of),
            paid_at = coalesce(e.paid_at, excluded.paid_at),
            origin_partition = excluded.origin_partition,
            origin_offset = excluded.origin_offset,
            origin_at = excluded.origin_at
        where e.event_id = any(taken_over) -- not a row that another transaction has just inserted
        returning event_id
    ), held as (
        update inbox
        set due_at = now() + lifetime, job_id = null
        where event_id = any(array(select event_id from claimed))
    )
    select c.event_id, p.unknown_since, p.unknown_provider,
           case when p.unknown_since is not null then (
               select count(*) from attempt where event_id = c.event_id and outcome_unknown and at >= p.unknown_since)
           end
    from claimed c
    left join unnest(earlier) p using (event_id);
end $$;

-- Moves an email whose claim was released from the inbox to the dead letters. Returns false if it was not in the inbox.
create function move_to_dead_letters(entry processed_event, cause text, detail text, reopen boolean)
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
        email.origin_topic, email.origin_partition, email.origin_offset, email.origin_at);
    return true;
end $$;

-- Dead-letters an email that the caller has taken over, without an attempt.
create function withdraw_email(event uuid, cause text, detail text, reopen boolean)
returns boolean language plpgsql as $$
declare
    entry processed_event;
begin
    update processed_event
    set state = 'UNSENT', owner = null, claim_expires_at = null, unsent_claim = null,
        first_failed_at = coalesce(first_failed_at, now()), last_failed_at = now()
    where event_id = event
    returning * into strict entry;
    return move_to_dead_letters(entry, cause, detail, reopen);
end $$;

-- Gives an unknown outcome to an email in the inbox whose ledger record a restore may have lost. Returns whether it did.
-- A claim is revoked, because its owner does not know of the doubt and would clear it with its result.
create function mark_possibly_sent(event uuid, earliest timestamptz) returns boolean language plpgsql as $$
begin
    perform add_waiting_to_ledger(event);
    update processed_event
    set -- a call that may have begun stays a claim, so that its expiry records the attempt
        state = case when unknown_since is null then 'UNSENT' else state end,
        owner = case when unknown_since is not null then 'revoked' end,
        claim_expires_at = case when unknown_since is not null then claim_expires_at end,
        unsent_claim = null,
        unknown_since = coalesce(unknown_since, least(earliest, now())),
        unknown_provider = case when unknown_since is null then (select doubt_provider from ledger_checkpoint)
                                else unknown_provider
                           end
    where event_id = event
      and (state = 'SENDING' or (state = 'UNSENT' and unknown_since is null));
    return found;
end $$;
