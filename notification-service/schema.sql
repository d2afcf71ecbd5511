-- The schema that this service's migrations create, for reading; without privileges and the archive's partitions.
-- Each table is followed by its constraints, indexes and triggers. The comment above a trigger's function explains both.
-- Upper case is from pg_dump 18. Lower case is a migration's own text, which leaves the dump unchanged when it runs again.
-- Edit only the headings, the order of the objects, and the comments above them. This command generates the rest:
-- ./mvnw verify -pl :service-support -am -Dit.test=SchemaFilesIT -Dfailsafe.failIfNoSpecifiedTests=false -Dkabar.regenerate=true


-- === The triggers of a payment =======================================================================================
-- A payment's event arrives from Kafka and becomes an email. These triggers fire for every such email, in this order:
--   * enqueue.sql inserts it into inbox. fill_inbox_columns copies the fields that the queue needs out of its payload.
--     settle_by_outcome checks whether the email was finished before a restore, and ordinarily finds nothing.
--   * mark-sent.sql sets its row in processed_event to SENT. note_finished_email queues that outcome for the shop's
--     outbox.
-- Independently, reconciliation reads the event from order-service's feed, and tracks it in expected_event. There,
-- count_inserted, count_updated_from, count_updated_to and count_deleted (count_expected_events) keep the hourly
-- counts.
-- The claim and the mark "may be sent" ordinarily fire nothing: on processed_event, want_outcomes fires only for an
-- email that may have been sent without an attempt.
-- If the email fails permanently, it moves to dead_letter. There, place_dead_letter stores its place in the list of
-- emails, queue_erasure (queue_erasure_of_dead_letter) checks whether its customer is erased, and settle_by_outcome
-- checks again. A bounce or a discard also fires note_finished_email.


-- === Publishing and sending ==========================================================================================
-- An email waits in the inbox. An instance claims it in the ledger, calls the provider, and records the result there.
-- The .sql files that the comments name are in src/main/resources. Some functions return a table of one row,
-- because the planner does not inline a scalar function that has subqueries.

-- The queue: unsent emails with their payloads and due times. While an email is claimed, due_at is the end of its
-- claim. reported means that the email is the replay of a dead letter. expired_claims counts the claims in a row that
-- ended without a result before its latest one; claim.sql uses it to find an email that crashes the service.
CREATE TABLE inbox (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    arrived bigint NOT NULL,
    since timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    reported boolean DEFAULT false NOT NULL,
    job_id bigint,
    origin_topic text,
    origin_partition integer,
    origin_offset bigint,
    origin_at timestamptz,
    record_key bytea,
    payload bytea NOT NULL,
    headers json NOT NULL,
    type text,
    occurred_at timestamptz,
    sequence integer,
    follows uuid,
    copy_of uuid,
    large boolean DEFAULT false NOT NULL,
    priority text DEFAULT 'ORDINARY' NOT NULL,
    expires_at timestamptz,
    file_size bigint,
    message_size bigint,
    branded boolean DEFAULT false NOT NULL,
    confidential boolean DEFAULT false NOT NULL,
    expired_claims integer DEFAULT 0 NOT NULL
)
WITH (autovacuum_vacuum_threshold='1000', autovacuum_vacuum_scale_factor='0.1');
ALTER TABLE inbox ALTER COLUMN arrived ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE inbox ADD CONSTRAINT inbox_pkey PRIMARY KEY (event_id);
CREATE INDEX inbox_by_email ON inbox (requested_email_id(payload)) WHERE (requested_email_id(payload) IS NOT NULL);
CREATE INDEX inbox_by_lane ON inbox (priority, large, (due_at AT TIME ZONE 'UTC'));
CREATE INDEX inbox_by_type_and_time ON inbox (COALESCE(type, 'id.kabar.OrderPaid.v1'), since) WHERE (NOT reported);
CREATE INDEX inbox_due ON inbox (due_at, large);
CREATE INDEX inbox_expiring ON inbox (expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX inbox_of_job ON inbox (job_id) WHERE (job_id IS NOT NULL);
CREATE INDEX inbox_of_order ON inbox (order_id, arrived);
CREATE INDEX inbox_suspected ON inbox (due_at) WHERE (expired_claims >= 3);
CREATE TRIGGER fill_inbox_columns BEFORE INSERT OR UPDATE OF payload ON inbox FOR EACH ROW
    EXECUTE FUNCTION fill_inbox_columns();
CREATE TRIGGER settle_by_outcome AFTER INSERT ON inbox FOR EACH ROW EXECUTE FUNCTION settle_by_outcome();

-- Trigger on inbox, for every new email and changed payload. Stores the results of read_payload in the row, so that a
-- claim parses no payload, whichever statement has queued the email.
create function fill_inbox_columns() returns trigger language plpgsql as $$
begin
    select * into new.priority, new.expires_at, new.file_size, new.message_size, new.branded, new.confidential
    from read_payload(new.payload, new.type);
    return new;
end $$;

-- What the queue needs to know about an email, from the top-level fields of its payload. The priority is SECRET,
-- ORDINARY or BULK. A size is null if the email has no files, or is not a message that the shop has written. Secret
-- emails and private messages are confidential. The payload may be any bytes; a malformed field counts as absent.
create function read_payload(payload bytea, type text,
                             out priority text, out expires_at timestamptz, out file_size bigint, out message_size bigint,
                             out branded boolean, out confidential boolean)
language plpgsql immutable as $$
declare
    size constant text := '^[0-9]{1,10}$';
    event record;
begin
    priority := 'ORDINARY';
    branded := false;
    confidential := false;
    if position('"emailId"' in payload) + position('"attachmentBytes"' in payload) + position('"brand"' in payload) = 0 then
        return; -- saves parsing most events of orders
    end if;
    begin
        -- PostgreSQL rejects the escapes of NUL and of an unpaired surrogate, even in a field that is not read.
        select * into event
        from json_to_record(regexp_replace(convert_from(payload, 'UTF8'), '\\u(000|[dD][[:xdigit:]]{2})', '\\u002', 'g')::json)
            as fields ("emailId" text, "attachmentBytes" json, "messageBytes" json, brand text, bulk json, private json);
    exception when data_exception or statement_too_complex then
        return;
    end;
    expires_at := email_expiry(payload);
    file_size := substring(event."attachmentBytes"::text from size);
    message_size := case when event."emailId" is not null then substring(event."messageBytes"::text from size) end;
    priority := case when is_secret_email(payload) then 'SECRET'
                     when message_size is not null and event.bulk::text = 'true' then 'BULK'
                     else 'ORDINARY'
                end;
    branded := (type like 'id.kabar.%' and event.brand is not null) is true;
    confidential := (priority = 'SECRET' or (message_size > 0 and event.private::text = 'true')) is true;
end $$;

-- The time after which a requested email must not be sent. Null if it has none, and for any other payload.
create function email_expiry(payload bytea) returns timestamptz language plpgsql immutable strict as $$
begin
	if position('"expiresAt"' in payload) = 0 then
		return null;
	end if;
	begin
		return (select substring(event ->> 'expiresAt' from '^\d{4}-\d\d-\d\dT[\d:.]+Z$')::timestamptz
		        from cast(convert_from(payload, 'UTF8') as json) event
		        where event ->> 'emailId' is not null and event ->> 'kind' is not null);
	exception when data_exception or statement_too_complex then
		return null;
	end;
end $$;

-- Whether the payload is that of a secret email: a requested email, such as a login code, that has an expiry and the
-- flag "secret".
create function is_secret_email(payload bytea) returns boolean language plpgsql immutable strict as $$
begin
	if position('"secret"' in payload) = 0 or public.email_expiry(payload) is null then
		return false;
	end if;
	return convert_from(payload, 'UTF8')::json ->> 'secret' is not distinct from 'true';
end $$;

-- The id of a requested email, or null for any other payload. An erasure finds stored emails by it. The start of the
-- payload is searched and not parsed, because it may not be JSON. Indexes evaluate this for every email, so the form
-- that order-service writes needs no regular expression.
create function requested_email_id(payload bytea) returns uuid language plpgsql immutable strict as $$
declare
    start constant bytea := substring(payload for 256);
    place constant integer := position('"emailId"' in start);
    value text;
begin
    if place = 0 then
        return null;
    end if;
    value := encode(substring(start from place + 9 for 39), 'escape');
    if translate(value, '123456789abcdef', '000000000000000') = ':"00000000-0000-0000-0000-000000000000"' then
        return substring(value from 3 for 36)::uuid;
    end if;
    return substring(encode(start, 'escape') from '"emailId": ?"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})"')::uuid;
end $$;

-- The recipient's address in a payload, for searches among the waiting emails. Null for JSON that PostgreSQL cannot
-- read, so that one such email does not fail the whole search.
create function address_of_event(payload bytea) returns text
language plpgsql stable strict as $$
begin
    return convert_from(payload, 'UTF8')::json ->> 'customerEmail';
exception when data_exception then
    return null;
end $$;

-- The ledger: each email's claim and outcome. enqueue.sql and claim.sql consult it to drop duplicates.
-- unknown_since is the mark "may be sent". unsent_claim equals owner until the current claim has set that mark, so
-- take_over_email can tell whether an expired claim had reached the provider. overridden_unknown_since keeps the mark
-- of an email that was repeated without a valid idempotency key, so that it may exist twice. recipient_hash is 16 bits
-- of the address that the accepted call used. It is null if only a report, a person or a row shows the acceptance.
CREATE TABLE processed_event (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    state text NOT NULL,
    owner text,
    claim_expires_at timestamptz,
    attempts integer NOT NULL,
    unknown_since timestamptz,
    last_failure text,
    first_failed_at timestamptz,
    last_failed_at timestamptz,
    provider_message_id text,
    sent_at timestamptz,
    created_at timestamptz DEFAULT now() NOT NULL,
    paid_at timestamptz,
    received_at timestamptz,
    origin_partition integer,
    origin_offset bigint,
    origin_at timestamptz,
    type text,
    sequence integer,
    follows uuid,
    copy_of uuid,
    provider text,
    unknown_provider text,
    unsent_claim text,
    closed_at timestamptz,
    overridden_unknown_since timestamptz,
    confirmed_by text,
    warnings text,
    sender_form text DEFAULT 'OWN' NOT NULL,
    sender_replaced boolean DEFAULT false NOT NULL,
    recipient_hash smallint,
    CONSTRAINT processed_event_claimed
        CHECK (((state = 'SENDING') = ((owner IS NOT NULL) AND (claim_expires_at IS NOT NULL)))),
    CONSTRAINT processed_event_sent
        CHECK (((state = 'SENT') = ((provider_message_id IS NOT NULL) AND (sent_at IS NOT NULL))))
);
ALTER TABLE processed_event ADD CONSTRAINT processed_event_pkey PRIMARY KEY (event_id);
ALTER TABLE processed_event ADD CONSTRAINT processed_event_state
    CHECK ((state = ANY (ARRAY['SENDING', 'UNSENT', 'SENT', 'ERASED']))) NOT VALID;
CREATE INDEX processed_event_by_type_and_time ON processed_event (COALESCE(type, 'id.kabar.OrderPaid.v1'),
    COALESCE(received_at, created_at)) WHERE (owner IS NULL);
CREATE INDEX processed_event_closed_by_age ON processed_event (closed_at) WHERE (closed_at IS NOT NULL);
CREATE INDEX processed_event_of_message ON processed_event (provider_message_id)
    WHERE (provider_message_id IS NOT NULL);
CREATE INDEX processed_event_of_order ON processed_event (order_id);
CREATE INDEX processed_event_sent_by_age ON processed_event (sent_at) WHERE (state = 'SENT');
CREATE INDEX processed_event_unsent_by_age ON processed_event (last_failed_at) WHERE (state = 'UNSENT');
CREATE TRIGGER note_finished_email AFTER UPDATE OF state ON processed_event FOR EACH ROW
    WHEN (((new.state = ANY (ARRAY['SENT', 'ERASED'])) AND (new.state <> old.state)))
    EXECUTE FUNCTION note_finished_email();
CREATE TRIGGER want_outcomes AFTER INSERT OR UPDATE OF unknown_since ON processed_event FOR EACH ROW
    WHEN (((new.attempts = 0) AND (new.unknown_since IS NOT NULL))) EXECUTE FUNCTION want_outcomes();

-- Adds an email to the ledger as UNSENT, without an attempt. Returns false if the ledger has it.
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

-- Calls add_to_ledger for an email in the inbox, which ordinarily has no ledger row before its first claim. Returns
-- null if the inbox lacks the email.
create function add_waiting_to_ledger(event uuid) returns boolean language plpgsql as $$
begin
    return (select add_to_ledger(event_id, order_id, type, sequence, follows, copy_of, occurred_at, since)
            from inbox
            where event_id = event);
end $$;

-- Claims emails whose inbox rows the caller has locked, and postpones them in the inbox until the claim expires.
-- Returns those that it claimed, each with its earlier unknown outcomes and the form of its sender, which a repeat
-- must keep. Unless sending_through is null, it also marks them as "may be sent" through that provider.
create function claim_emails(events uuid[], claim text, lifetime interval, sending_through text)
    returns table (event uuid, unknown_since timestamptz, unknown_provider text, unknown_attempts bigint, sender_form text)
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
            -- A fallback that was not used at once has waited for the account, which may have been the cause.
            sender_form = case when e.sender_form = 'OWN' or e.unknown_since is not null then e.sender_form
                               when (select max(at) from attempt where event_id = e.event_id) > now() - interval '1 minute' then e.sender_form
                               else 'OWN'
                          end,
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
        returning event_id, sender_form
    ), held as (
        update inbox
        set due_at = now() + lifetime, job_id = null
        where event_id = any(array(select event_id from claimed))
    )
    select c.event_id, p.unknown_since, p.unknown_provider,
           case when p.unknown_since is not null then (
               select count(*) from attempt where event_id = c.event_id and outcome_unknown and at >= p.unknown_since)
           end,
           c.sender_form
    from claimed c
    left join unnest(earlier) p using (event_id);
end $$;

-- Whether a claim still belongs to its owner. One that ends much later than a new claim would was written before the
-- clock was set back, and counts as expired. The two minutes allow for instances with a longer lifetime.
create function claim_is_live(expires_at timestamptz, lifetime interval) returns boolean language sql stable
return coalesce(expires_at between now() and now() + greatest(2 * lifetime, interval '2 minutes'), false);

-- Locks the ledger row of an email whose inbox row the caller has locked, and adds it if necessary. Returns false if
-- the email is sent, erased or has a live claim. An expired claim that may have reached the provider is recorded as an
-- attempt with an unknown outcome.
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

-- Whether an email must wait for an earlier one of its order. claim.sql passes the columns of its inbox row. max_wait
-- limits the wait for an email that may take long or never come. The aggregates keep the planner on the indexes by
-- order id.
create function waits_for_earlier_email(
    its_order uuid, its_sequence integer, its_arrival bigint, predecessor uuid, is_copy boolean,
    waiting_since timestamptz, max_wait interval, max_redrives integer)
returns boolean language plpgsql stable as $$
declare
    place integer := coalesce(its_sequence, 1);
    may_wait boolean := now() between waiting_since and waiting_since + max_wait;
begin
    -- The shop's copy is outside the sequence.
    if is_copy then
        return false;
    end if;

    -- An earlier email is in the inbox. One in a replay job may be hours away.
    if exists (
        select from inbox other
        where other.order_id = its_order
          and other.copy_of is null
          and case sign(coalesce(other.sequence, 1) - place)
                  when -1 then other.job_id is null or may_wait
                  when 0 then other.arrived < its_arrival and not other.reported
              end
    ) then
        return true;
    end if;

    if predecessor is null then
        return false;
    end if;

    -- An earlier email will be retried automatically. With an unknown outcome, its key may expire first.
    if (select bool_or(
                   awaits_redrive(d.state, d.cause, d.redrives, max_redrives)
                   and (select coalesce(sequence, 1) < place and copy_of is null
                               and (unknown_since is null or may_wait)
                        from processed_event
                        where event_id = d.event_id))
        from dead_letter d
        where d.order_id = its_order
    ) then
        return true;
    end if;

    if not may_wait then
        return false;
    end if;

    -- After a failover of order-service, the preceding event may have another order id.
    if exists (select from inbox where event_id = predecessor) then
        return true;
    end if;

    -- The preceding event has not arrived, unless it is in the ledger or was unreadable.
    return (exists (select from processed_event where event_id = predecessor)
            or (select bool_or(coalesce(sequence, 1) = place - 1 and copy_of is null)
                from processed_event
                where order_id = its_order)
            or (select bool_or(event_id is null) from dead_letter where order_id = its_order)) is not true;
end $$;

-- Whether an email must wait for the primary provider while the fallback provider sends. The JSON describes the latter.
create function needs_primary_provider(
    fallback json, has_files boolean, branded boolean, is_message boolean, unknown_since timestamptz, unknown_provider text)
returns boolean
language sql immutable as $$
    -- The fallback provider cannot send all of the email, or another provider may have accepted it.
    select has_files and not (fallback ->> 'attachments')::boolean
           or case when unknown_since is not null then unknown_provider is distinct from fallback ->> 'identity'
                   else branded and not (fallback ->> 'brands')::boolean or is_message and not (fallback ->> 'messages')::boolean
              end
$$;

-- Whether the provider that may have accepted an email would still recognize its idempotency key, so that a repeat
-- sends no duplicate. key_windows maps each provider that supports keys to how long Kabar relies on them.
create function idempotency_key_is_valid(unknown_since timestamptz, unknown_provider text, key_windows json)
returns boolean language sql stable
return coalesce(unknown_since > now() - cast(key_windows ->> coalesce(unknown_provider, '') as interval), false);

-- Records an email as sent without a response to its call: because of a delivery report, the provider's records, an
-- operator's confirmation or the shop's outbox. It leaves the inbox, and its dead letter is resolved. Returns false if
-- the ledger lacks it or has it as sent. Like a claim, it locks the inbox row before the ledger row.
create function mark_sent_by_evidence(event uuid, message text, accepted_at timestamptz) returns boolean
language plpgsql as $$
begin
    perform from inbox where event_id = event and due_at <= now() for update;
    update processed_event
    set state = 'SENT', owner = null, claim_expires_at = null, unsent_claim = null,
        unknown_since = null, unknown_provider = null, closed_at = null,
        provider = split_part(unknown_provider, '@', 1), provider_message_id = message,
        sent_at = least(now(), greatest(accepted_at, unknown_since, (
            select at from first_occurrence(coalesce(copy_of, event), least(created_at, paid_at)))))
    where event_id = event and state <> 'SENT';
    if not found then
        return false;
    end if;
    delete from inbox where event_id = event;
    perform resolve_dead_letters(array[event]);
    return true;
end $$;

-- Records these emails as ERASED unless they are sent, and removes them from the inbox. Returns the number of dead
-- letters that this resolved.
create function mark_erased(events uuid[]) returns integer language sql as $$
    with erased as (
        update processed_event
        set state = 'ERASED', owner = null, claim_expires_at = null, unsent_claim = null,
            unknown_since = null, unknown_provider = null, closed_at = now()
        where event_id = any(events) and state <> 'SENT'
        returning event_id
    ), removed as (
        delete from inbox where event_id = any(array(select event_id from erased))
    )
    select resolve_dead_letters(array(select event_id from erased))
$$;

-- What has become of an email: QUEUED, SENT, DEAD_LETTER, DISCARDED or ERASED; null if nothing is stored about it. The
-- ledger decides first, then the inbox, then the dead letter.
create function email_status(email uuid) returns table (status text) language sql stable as $$
    select coalesce(
        (select case
             when p.state = 'ERASED' or p.provider_message_id = 'erased' then 'ERASED' -- the marker of 0.1.0
             when p.state = 'SENDING' then 'QUEUED'
             -- An email that the provider accepted and then did not send needs an operator. A bounced one was sent.
             when p.state = 'SENT' then coalesce(
                 (select case when d.cause <> 'NOT_SENT_BY_PROVIDER' then null
                              when d.state = 'OPEN' then 'DEAD_LETTER'
                              when d.state = 'DISCARDED' then 'DISCARDED'
                         end
                  from dead_letter d where d.event_id = p.event_id limit 1),
                 'SENT')
         end
         from processed_event p where p.event_id = email),
        (select 'QUEUED' from inbox i where i.event_id = email),
        (select case d.state when 'DISCARDED' then 'DISCARDED' when 'RESOLVED' then 'SENT' else 'DEAD_LETTER' end
         from dead_letter d where d.event_id = email limit 1))
$$;

-- The failed attempts of an email, or of an unreadable record's dead letter.
CREATE TABLE attempt (
    event_id uuid,
    letter_id bigint,
    number integer NOT NULL,
    at timestamptz NOT NULL,
    cause text NOT NULL,
    detail text NOT NULL,
    provider_status integer,
    outcome_unknown boolean NOT NULL,
    provider text,
    reason text,
    CONSTRAINT attempt_of_one CHECK ((num_nonnulls(event_id, letter_id) = 1))
);
ALTER TABLE attempt REPLICA IDENTITY FULL;
CREATE UNIQUE INDEX attempt_of_event ON attempt (event_id, number) WHERE (event_id IS NOT NULL);
CREATE UNIQUE INDEX attempt_of_letter ON attempt (letter_id, number) WHERE (letter_id IS NOT NULL);
ALTER TABLE attempt ADD CONSTRAINT attempt_event_id_fkey FOREIGN KEY (event_id)
    REFERENCES processed_event(event_id) ON DELETE CASCADE;
ALTER TABLE attempt ADD CONSTRAINT attempt_letter_id_fkey FOREIGN KEY (letter_id)
    REFERENCES dead_letter(id) ON DELETE CASCADE;

-- The recipient's hash for each attempt that called a provider. It is no column of attempt, because version 0.14.0
-- prepares "select * from attempt", which a new column would fail in a transaction.
CREATE TABLE attempt_recipient (
    event_id uuid NOT NULL,
    number integer NOT NULL,
    recipient_hash smallint NOT NULL
);
ALTER TABLE attempt_recipient ADD CONSTRAINT attempt_recipient_pkey PRIMARY KEY (event_id, number);
ALTER TABLE attempt_recipient ADD CONSTRAINT attempt_recipient_event_id_fkey FOREIGN KEY (event_id)
    REFERENCES processed_event(event_id) ON DELETE CASCADE;

-- The sending state that all instances share, in one row: pauses, outages and rejections of the account. It describes
-- the primary provider. Each instance keeps the fallback provider's state in memory.
--
-- An operator's override:
--   manual             AUTOMATIC without an override. PAUSED stops all sending. FORCED sends despite shut_until and
--                      throttled_until.
--   manual_since       When the latest command was given. manual_by and manual_reason say by whom, and why.
--
-- A suspension, which ends when a probe shows that the provider works:
--   shut_until         Null unless sending is suspended. It has two uses. After a failure, it is the end of the pause.
--                      While a probe is in flight, it is the end of the probe's claim, so that no second probe starts.
--                      A time in the past does not resume sending; it permits the next probe.
--   refusal            The reply that rejected the account, such as a failed login. Null in any other suspension.
--   quota              Whether a spent quota caused the suspension. It counts only while shut_until is set.
--   forced_retry_at    The end of the pause after a rejected account or a spent quota. It has two uses. Under FORCED,
--                      sending still waits for this time. And if a probe shows nothing about the account, shut_until
--                      is restored from it, because the probe's claim has overwritten that column.
--   untried_probe_at   From this time, an email that has not failed yet may probe before the pause ends. It is set
--                      after a failure in doubt, for which the failed email may be at fault instead of the account.
--                      It is also set when shut_until is restored from a forced_retry_at that is still ahead.
--   failures_in_doubt  The number of failures in doubt since sending was suspended. After 100, untried emails probe
--                      only once a second.
--
-- Rate limits:
--   throttled_until    The end of a pause after the provider's rate limit or Retry-After. It needs no probe to end.
--   next_call_at       The next free time for a call under email.rate-limit. No failure changes it.
--
-- Both a suspension and a pause in throttled_until set these, and a recovery clears them:
--   outage_since       When the failures began. It has three uses: the status shows it, some pauses grow with its age,
--                      and notification.outage.dead-letter-after counts from it. The end of an operator's pause resets
--                      it to the current time.
--   last_failure       The latest of those failures, as the status shows it.
--
-- only_row is always true. As the primary key, it prevents a second row.
CREATE TABLE provider (
    only_row boolean DEFAULT true NOT NULL,
    throttled_until timestamptz,
    next_call_at timestamptz,
    manual text DEFAULT 'AUTOMATIC' NOT NULL,
    manual_since timestamptz DEFAULT now() NOT NULL,
    manual_by text,
    manual_reason text,
    shut_until timestamptz,
    outage_since timestamptz,
    refusal text,
    last_failure text,
    quota boolean DEFAULT false NOT NULL,
    forced_retry_at timestamptz,
    untried_probe_at timestamptz,
    failures_in_doubt integer DEFAULT 0 NOT NULL,
    CONSTRAINT provider_manual CHECK ((manual = ANY (ARRAY['AUTOMATIC', 'PAUSED', 'FORCED']))),
    CONSTRAINT provider_only_row CHECK (only_row)
);
ALTER TABLE provider ADD CONSTRAINT provider_pkey PRIMARY KEY (only_row);

-- Whether an automatic pause with this end is in effect; null without an end. No pause lasts longer than the five
-- minutes of Pauses.MAX, so a much later end was written before the clock was set back.
create function pause_is_running(ends_at timestamptz, at timestamptz default now()) returns boolean language sql stable
return ends_at between at and at + interval '6 minutes';

-- Which claims the sending state permits: ordinary ones (active), one that tests whether the provider has recovered
-- (probe), and those for the fallback provider.
create view provider_permission as
select manual = 'FORCED' or (manual = 'AUTOMATIC' and not throttled and shut_until is null) as active,
       manual = 'AUTOMATIC' and not throttled and not pause_is_running(shut_until) as probe,
       manual <> 'PAUSED' as fallback
from provider,
     lateral (select coalesce(pause_is_running(throttled_until), false) as throttled) pause;

-- The operators' changes of the sending state.
CREATE TABLE provider_audit (
    id bigint NOT NULL,
    at timestamptz DEFAULT now() NOT NULL,
    operator text NOT NULL,
    manual text NOT NULL,
    reason text NOT NULL
);
ALTER TABLE provider_audit ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE provider_audit ADD CONSTRAINT provider_audit_pkey PRIMARY KEY (id);
CREATE INDEX provider_audit_with_address ON provider_audit (id) WHERE may_contain_address(reason);


-- === Repeats =========================================================================================================
-- After a restore of orders, a shop's repeated report can get a new event id, which the ledger does not recognize.

-- The event ids of each order number, kind and reference. A second one means that order-service had lost the first.
CREATE TABLE reported_email (
    report_key uuid NOT NULL,
    event_id uuid NOT NULL,
    other_event_id uuid,
    received_at timestamptz DEFAULT now() NOT NULL
);
ALTER TABLE reported_email ADD CONSTRAINT reported_email_pkey PRIMARY KEY (report_key);
CREATE INDEX reported_email_by_age ON reported_email (received_at);

-- Records a report's event id, and returns another event id of the same report, or null. It locks the report's row, so
-- call it in the order of the keys.
create function record_report(report uuid, event uuid) returns uuid language plpgsql as $$
declare
    other uuid;
begin
    insert into reported_email as r (report_key, event_id)
    values (report, event)
    on conflict (report_key) do update
    set other_event_id = coalesce(nullif(event, r.event_id), r.other_event_id), received_at = now()
    returning coalesce(nullif(r.event_id, event), r.other_event_id) into other;
    return other;
end $$;

-- Moves a waiting email to the dead letters, with an unknown outcome, because its report is also known as the other
-- event. No idempotency key covers that, so an operator decides. Returns whether it did, and null without another
-- event. It leaves a claimed email, and one of an erased order.
create function withhold_repeated_report(event uuid, other uuid) returns boolean language plpgsql strict as $$
declare
    entry processed_event;
begin
    perform from inbox i
    where event_id = event and not exists (select from corrected_order where order_id = i.order_id and erased)
    for update;
    if not found then
        return false;
    end if;
    perform add_waiting_to_ledger(event);
    update processed_event
    set unknown_since = coalesce(unknown_since, now()), unknown_provider = 'unknown',
        first_failed_at = coalesce(first_failed_at, now()), last_failed_at = now()
    where event_id = event and state = 'UNSENT'
    returning * into entry;
    return found and move_to_dead_letters(
        entry, 'OUTCOME_UNKNOWN', 'REPORTED_AGAIN',
        format('The same order number, kind and reference were also reported as event %s (its status then: %s), '
               'as happens after a restore of orders. This email was not sent; check whether that one arrived',
               other, coalesce((select status from email_status(other)), 'not recorded')),
        reopen => true);
end $$;


-- === Failures ========================================================================================================
-- A dead letter is OPEN until it is REPLAYED, which queues its email again, RESOLVED or DISCARDED. A redrive is an
-- automatic replay after an outage. A resend is a new email about the same event. Several functions disable sequential
-- scans, because their plans are cached and may date from when the table was empty.

-- The latest failed call of each email, by which all instances compare replies. FailedCall describes the columns.
-- shared_at marks an email that is retried because three recipients got its refusal.
CREATE TABLE failed_call (
    event_id uuid NOT NULL,
    at timestamptz NOT NULL,
    recipient smallint,
    blames_recipient boolean NOT NULL,
    signature integer,
    signature_since timestamptz NOT NULL,
    witness smallint,
    shared_at timestamptz
);
ALTER TABLE failed_call ADD CONSTRAINT failed_call_pkey PRIMARY KEY (event_id);
CREATE INDEX failed_call_by_signature ON failed_call (signature, at) WHERE (signature IS NOT NULL);
CREATE INDEX failed_call_by_time ON failed_call (at);
CREATE INDEX failed_call_shared ON failed_call (shared_at) WHERE (shared_at IS NOT NULL);
ALTER TABLE failed_call ADD CONSTRAINT failed_call_event_id_fkey FOREIGN KEY (event_id)
    REFERENCES processed_event(event_id) ON DELETE CASCADE;

-- When a provider last accepted a customer's email, or -infinity. The calls that failed since then are failures in a
-- row.
create function last_accepted_at() returns timestamptz language sql stable as $$
    -- Not the shop's copy: an account in a sandbox may mail only its owner. A later time precedes a clock's setback.
    select coalesce(max(sent_at), '-infinity')
    from processed_event
    where state = 'SENT' and copy_of is null and sent_at <= now() + interval '1 minute'
$$;

-- Emails that failed, with their payloads. An event has at most one. Rules read cause and reason; detail is for
-- operators.
CREATE TABLE dead_letter (
    id bigint NOT NULL,
    reference text NOT NULL,
    event_id uuid,
    order_id uuid,
    cause text NOT NULL,
    detail text NOT NULL,
    state text NOT NULL,
    attempts integer NOT NULL,
    replays integer DEFAULT 0 NOT NULL,
    first_failed_at timestamptz NOT NULL,
    last_failed_at timestamptz NOT NULL,
    origin_topic text,
    origin_partition integer,
    origin_offset bigint,
    origin_at timestamptz,
    dead_letter_partition integer,
    dead_letter_offset bigint,
    record_key bytea,
    payload bytea,
    headers json NOT NULL,
    settled_at timestamptz,
    redrives integer DEFAULT 0 NOT NULL,
    replayed_at timestamptz,
    email_type text,
    email_received_at timestamptz,
    reason text,
    expired_at timestamptz,
    CONSTRAINT dead_letter_state CHECK ((state = ANY (ARRAY['OPEN', 'REPLAYED', 'RESOLVED', 'DISCARDED'])))
);
ALTER TABLE dead_letter ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE dead_letter ADD CONSTRAINT dead_letter_one_per_reference UNIQUE (reference);
ALTER TABLE dead_letter ADD CONSTRAINT dead_letter_pkey PRIMARY KEY (id);
CREATE INDEX dead_letter_by_email ON dead_letter (requested_email_id(payload))
    WHERE (requested_email_id(payload) IS NOT NULL);
CREATE INDEX dead_letter_by_email_time ON dead_letter (email_received_at);
CREATE INDEX dead_letter_by_event ON dead_letter (event_id) WHERE (event_id IS NOT NULL);
CREATE INDEX dead_letter_by_expiry ON dead_letter (email_expiry(payload))
    WHERE ((state = 'OPEN') AND (email_expiry(payload) IS NOT NULL));
CREATE INDEX dead_letter_by_order ON dead_letter (order_id) WHERE (order_id IS NOT NULL);
CREATE INDEX dead_letter_expired ON dead_letter (expired_at) WHERE (expired_at IS NOT NULL);
CREATE INDEX dead_letter_open_by_age ON dead_letter (last_failed_at) WHERE (state = 'OPEN');
CREATE INDEX dead_letter_open_unsent ON dead_letter (cause, last_failed_at)
    WHERE ((state = 'OPEN') AND (NOT is_reported_failure(cause)));
CREATE INDEX dead_letter_replayed ON dead_letter (id) WHERE (state = 'REPLAYED');
CREATE INDEX dead_letter_settled_by_age ON dead_letter (settled_at) WHERE (settled_at IS NOT NULL);
CREATE INDEX dead_letter_to_copy ON dead_letter (id) WHERE (dead_letter_offset IS NULL);
CREATE INDEX dead_letter_unsent_by_provider ON dead_letter (event_id)
    WHERE ((state = 'OPEN') AND (cause = 'NOT_SENT_BY_PROVIDER'));
CREATE TRIGGER move_dead_letter BEFORE UPDATE OF state ON dead_letter FOR EACH ROW
    WHEN (((new.event_id IS NOT NULL) AND (new.state = ANY (ARRAY['OPEN', 'DISCARDED']))))
    EXECUTE FUNCTION place_dead_letter();
CREATE TRIGGER note_finished_email AFTER INSERT OR UPDATE OF state ON dead_letter FOR EACH ROW
    WHEN (((new.event_id IS NOT NULL) AND ((new.state = 'DISCARDED') <> is_reported_failure(new.cause))))
    EXECUTE FUNCTION note_finished_email();
CREATE TRIGGER place_dead_letter BEFORE INSERT OR UPDATE OF event_id ON dead_letter FOR EACH ROW
    WHEN (((new.event_id IS NOT NULL) AND (new.email_received_at IS NULL))) EXECUTE FUNCTION place_dead_letter();
CREATE TRIGGER queue_erasure AFTER INSERT OR UPDATE OF order_id, event_id, state, payload ON dead_letter FOR EACH ROW
    WHEN (((new.state = 'OPEN') OR (new.payload IS NOT NULL))) EXECUTE FUNCTION queue_erasure_of_dead_letter();
CREATE TRIGGER settle_by_outcome AFTER INSERT ON dead_letter FOR EACH ROW EXECUTE FUNCTION settle_by_outcome();

-- Inserts a dead letter. If the event has one, "reopen" decides whether this failure reopens it. Returns its id, or
-- null if nothing changed. An unreadable record has no event id, and needs a reference.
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

-- Triggers on dead_letter, when one gets its event id (place_dead_letter), or is reopened or discarded
-- (move_dead_letter). Copies the email's type and time of arrival from the ledger, so that the list of emails finds the
-- failed ones without reading those that were sent.
create function place_dead_letter() returns trigger
language plpgsql set enable_seqscan = off as $$
declare
    email constant processed_event := (select p from processed_event p where event_id = new.event_id);
begin
    if email.event_id is not null then
        new.email_type := coalesce(email.type, 'id.kabar.OrderPaid.v1');
    end if;
    new.email_received_at := coalesce(email.received_at, email.created_at, new.email_received_at, new.first_failed_at);
    return new;
end $$;

-- Moves an email without a claim from the inbox to the dead letters. Returns false if it was not in the inbox.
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

-- Moves an email to the dead letters without an attempt, and ends any claim on it. The caller has locked its ledger
-- row.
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
    return move_to_dead_letters(entry, cause, null, detail, reopen);
end $$;

-- Sets dead letters to REPLAYED. The caller has locked them, and queues their emails. The kind REPLAY or REDRIVE raises
-- the respective counter; it is null if the shop has repeated its request. "due" maps ids to due times.
create function replay_dead_letters(ids bigint[], kind text default null, due jsonb default null)
returns integer language plpgsql set enable_seqscan = off as $$
begin
    update dead_letter
    set state = 'REPLAYED',
        replays = replays + (kind is not distinct from 'REPLAY')::integer,
        redrives = redrives + (kind is not distinct from 'REDRIVE')::integer,
        replayed_at = coalesce(cast(due ->> id::text as timestamptz), now()),
        settled_at = null
    where id = any(ids);
    return cardinality(ids);
end $$;

-- Reopens the REPLAYED dead letters of emails that the caller has removed from the inbox before a claim, and takes back
-- the count of that replay. Returns their ids.
create function cancel_replays(events uuid[]) returns bigint[] language sql set enable_seqscan = off as $$
    with reopened as (
        update dead_letter
        set state = 'OPEN', replays = greatest(0, replays - 1)
        where event_id = any(events) and state = 'REPLAYED'
        returning id)
    select array(select id from reopened)
$$;

-- Sets the OPEN or REPLAYED dead letters of these emails to RESOLVED, because the emails were sent, delivered, resent
-- or erased. Returns how many changed.
create function resolve_dead_letters(events uuid[]) returns integer language plpgsql set enable_seqscan = off as $$
declare
    changed integer;
begin
    update dead_letter
    set state = 'RESOLVED', settled_at = now()
    where event_id = any(events) and state in ('OPEN', 'REPLAYED');
    get diagnostics changed = row_count;
    return changed;
end $$;

-- Sets OPEN dead letters to DISCARDED, so that a duplicate event does not send their emails. With "withdrawn", for
-- emails just taken from the inbox, their state does not matter. Audits each if by_operator is given, and returns their
-- number.
create function discard_dead_letters(ids bigint[], by_operator text, why text, withdrawn boolean default false)
returns integer language plpgsql set enable_seqscan = off as $$
declare
    locked bigint[] := array(
        select id from dead_letter where id = any(ids) and (state = 'OPEN' or withdrawn) order by id for update);
begin
    update dead_letter set state = 'DISCARDED', settled_at = now() where id = any(locked);
    insert into dead_letter_audit (operator, action, letter_id, count, reason)
    select by_operator, 'DISCARD', unnest(locked), 1, why
    where by_operator is not null;
    return cardinality(locked);
end $$;

-- Discards the dead letters of expired emails, marks them as expired, and returns their number. The caller has locked
-- the emails, and has withdrawn those that were waiting.
create function expire_dead_letters(events uuid[]) returns integer language plpgsql set enable_seqscan = off as $$
begin
	-- A forced replay that came too late has not removed the doubt.
	update processed_event
	set unknown_since = overridden_unknown_since, unknown_provider = 'unknown'
	where event_id = any(events) and unknown_since is null and overridden_unknown_since is not null;

	update dead_letter set expired_at = now() where event_id = any(events);
	return discard_dead_letters(
		array(select id from dead_letter where event_id = any(events)), 'notification-service', 'the email expired', withdrawn => true);
end $$;

-- Whether a cause is that of an email that the provider accepted, and that then bounced or was not sent. The ledger has
-- such an email as SENT. Cause.isReported is the same rule in Java.
create function is_reported_failure(cause text) returns boolean language sql immutable
return cause in ('BOUNCED', 'NOT_SENT_BY_PROVIDER');

-- Whether a dead letter is open because the provider was unavailable, and has automatic replays left.
create function awaits_redrive(state text, cause text, redrives integer, max_redrives integer)
returns boolean language sql immutable
return state = 'OPEN' and cause = 'PROVIDER_UNAVAILABLE' and redrives < max_redrives;

-- Each dead letter without its payload, and what can happen to it under the given settings. "refusal" is the reason
-- against a replay, if any, and next_actor is KABAR, PERSON or NOBODY. It is quarantined once it has used up the
-- operators' replays. The planner inlines this function, so the caller's conditions use the indexes.
create function dead_letter_status(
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

-- The ledger's unsent rows, or none if there are max_rows or more. Those of open dead letters stay for years and are
-- scattered, so a bitmap scan reads each page once. It never marks index entries as dead; the count before it does.
create function unsent_ledger_rows(max_rows bigint)
returns table (event_id uuid, is_copy boolean, was_in_doubt boolean, unknown_since timestamptz)
language plpgsql stable set enable_seqscan = off set enable_indexscan = on set enable_bitmapscan = off as $$
begin
    if count(*) is distinct from max_rows from (select from processed_event where state = 'UNSENT' limit max_rows) unsent then
        perform set_config('enable_indexscan', 'off', true), set_config('enable_bitmapscan', 'on', true);
        return query
        select p.event_id, p.copy_of is not null, coalesce(p.unknown_since, p.overridden_unknown_since) is not null, p.unknown_since
        from processed_event p
        where p.state = 'UNSENT';
    end if;
end $$;

-- Who acts next on each open dead letter, for the periodic statements. Dead letters can stay open for years, so this
-- avoids most of their look-ups. If next_actor comes to depend on another table, add that table to "exceptions".
create function open_dead_letter_actors(
    max_replays integer, max_redrives integer, backoff interval, max_backoff interval, key_windows json)
returns table (id bigint, event_id uuid, cause text, detail text, last_failed_at timestamptz, resent boolean, next_actor text,
               reason text, is_copy boolean, was_in_doubt boolean)
language sql stable as $$
    -- An email that is not queued, erased or involved in a resend needs a person if its failure was reported, or if it is
    -- unsent and awaits no redrive. Only in the latter case are is_copy and was_in_doubt not null.
    with open as materialized (
        select count(*) from dead_letter where state = 'OPEN'
    ), exceptions as materialized ( -- null if the look-ups are cheaper, as during a backlog
        select case when count(*) < (table open) then coalesce(jsonb_object_agg(id, true), '{}') end as ids
        from (select event_id from inbox
              union all select event_id from resend
              union all select order_id from resend
              union all select original_id from resend where original_id is not null
              union all select event_id from processed_event where closed_at is not null and state = 'ERASED'
              limit (table open)) found (id)
    ), unsent as materialized ( -- likewise
        select jsonb_object_agg(event_id, array[is_copy, was_in_doubt]) from unsent_ledger_rows(4 * (table open))
    )
    select * from ( -- as a subquery, so that the planner omits the columns that the caller does not use
        select d.id, d.event_id, d.cause, d.detail, d.last_failed_at,
               s.refusal is not distinct from 'ALREADY_RESENT', coalesce(s.next_actor, 'PERSON'),
               d.reason, (facts -> 0)::boolean, (facts -> 1)::boolean
        from dead_letter d
        cross join lateral (
            select case when d.event_id is null then '[]' -- an unreadable record
                        when awaits_redrive(d.state, d.cause, d.redrives, max_redrives)
                             or (table exceptions) ?| array[d.event_id, d.order_id]::text[] is not false then null
                        when is_reported_failure(d.cause) then '[]'
                        else (table unsent) -> d.event_id::text
                   end as facts
            offset 0) known
        left join lateral (
            select refusal, next_actor
            from dead_letter_status(max_replays, max_redrives, backoff, max_backoff, key_windows)
            where facts is null and id = d.id
            offset 0) s on true
        where d.state = 'OPEN'
    ) actors
$$;

-- The dead letters that match a filter of the operator API. A null argument matches everything. "copies" selects only
-- the shop's copies of emails, or only the others.
create function matching_dead_letters(
    with_cause text, in_state text, of_order uuid, of_types text[], since timestamptz, until timestamptz, ids bigint[], copies boolean)
returns table (id bigint, last_failed_at timestamptz) language sql stable as $$
    select *
    from matching_dead_letters(with_cause, in_state, of_order, of_types, since, until, ids) m
    where copies is null or copies = exists (
        select from dead_letter d join processed_event p using (event_id) where d.id = m.id and p.copy_of is not null offset 0)
$$;

-- The same filter without "copies". The function above calls it.
create function matching_dead_letters(
    with_cause text, in_state text, of_order uuid, of_types text[], since timestamptz, until timestamptz, ids bigint[])
returns table (id bigint, last_failed_at timestamptz) language sql stable as $$
    select id, last_failed_at
    from dead_letter d
    where (with_cause is null or cause = with_cause)
      and (in_state is null or state = in_state)
      and (of_order is null or order_id = of_order)
      -- Without a ledger row, the kind is unknown and matches no filter. Version 0.1.0 stored no type with its receipts.
      and (of_types is null or (
          select coalesce(p.type, 'id.kabar.OrderPaid.v1') from processed_event p where p.event_id = d.event_id) = any(of_types))
      and (since is null or last_failed_at >= since)
      and (until is null or last_failed_at < until)
      and (ids is null or id = any(ids))
$$;

-- The actions on dead letters. An entry outlives its dead letter.
CREATE TABLE dead_letter_audit (
    id bigint NOT NULL,
    at timestamptz DEFAULT now() NOT NULL,
    operator text NOT NULL,
    action text NOT NULL,
    letter_id bigint,
    filter text,
    count integer NOT NULL,
    reason text,
    job_id bigint
);
ALTER TABLE dead_letter_audit ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE dead_letter_audit ADD CONSTRAINT dead_letter_audit_action
    CHECK ((action = ANY (ARRAY['SHOW', 'REPLAY', 'REPLAY_FILTER', 'REDRIVE', 'CANCEL', 'DISCARD', 'DISCARD_FILTER',
    'ARRIVED', 'DISMISS']))) NOT VALID;
ALTER TABLE dead_letter_audit ADD CONSTRAINT dead_letter_audit_pkey PRIMARY KEY (id);
CREATE INDEX dead_letter_audit_by_job ON dead_letter_audit (job_id) WHERE (job_id IS NOT NULL);
CREATE INDEX dead_letter_audit_by_letter ON dead_letter_audit (letter_id) WHERE (letter_id IS NOT NULL);
CREATE INDEX dead_letter_audit_of_filters ON dead_letter_audit (at) WHERE (letter_id IS NULL);
CREATE INDEX dead_letter_audit_with_address ON dead_letter_audit (id) WHERE may_contain_address(reason);

-- The history of each dead letter: its audit entries, and the due replays that have none yet.
create view dead_letter_action as
select letter_id, at, operator, action, reason, job_id
from dead_letter_audit
where letter_id is not null and at <= now() -- 0.2.0 dates its rows at their due times
union all
select letter_id, at, operator, action, reason, job_id
from unaudited_replay;

-- Replays of dead letters, by an operator or automatic, with their rate.
CREATE TABLE replay_job (
    id bigint NOT NULL,
    kind text NOT NULL,
    requested_by text NOT NULL,
    reason text,
    filter text NOT NULL,
    per_second integer NOT NULL,
    state text DEFAULT 'RUNNING' NOT NULL,
    letters integer NOT NULL,
    refused integer DEFAULT 0 NOT NULL,
    created_at timestamptz DEFAULT now() NOT NULL,
    ended_at timestamptz,
    ended_by text,
    refusals json DEFAULT '[]'::json NOT NULL,
    cancelled integer DEFAULT 0 NOT NULL,
    CONSTRAINT replay_job_ended CHECK (((state = 'RUNNING') = (ended_at IS NULL))),
    CONSTRAINT replay_job_kind CHECK ((kind = ANY (ARRAY['OPERATOR', 'REDRIVE']))),
    CONSTRAINT replay_job_state CHECK ((state = ANY (ARRAY['RUNNING', 'DONE', 'CANCELLED'])))
);
ALTER TABLE replay_job ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE replay_job ADD CONSTRAINT replay_job_pkey PRIMARY KEY (id);
CREATE INDEX replay_job_ended_by_age ON replay_job (ended_at) WHERE (ended_at IS NOT NULL);

-- The dead letters of a replay job. An item is WAITING until it has its audit entry, and then REPLAYED.
CREATE TABLE replay_item (
    job_id bigint NOT NULL,
    "position" integer NOT NULL,
    letter_id bigint NOT NULL,
    state text DEFAULT 'WAITING' NOT NULL,
    refusal text,
    settled_at timestamptz,
    due_at timestamptz,
    CONSTRAINT replay_item_state CHECK ((state = ANY (ARRAY['WAITING', 'REPLAYED', 'REFUSED'])))
);
ALTER TABLE replay_item ADD CONSTRAINT replay_item_pkey PRIMARY KEY (job_id, "position");
CREATE INDEX replay_item_by_letter ON replay_item (letter_id);
CREATE INDEX replay_item_waiting ON replay_item (job_id, "position") WHERE (state = 'WAITING');
ALTER TABLE replay_item ADD CONSTRAINT replay_item_job_id_fkey FOREIGN KEY (job_id)
    REFERENCES replay_job(id) ON DELETE CASCADE;
ALTER TABLE replay_item ADD CONSTRAINT replay_item_letter_id_fkey FOREIGN KEY (letter_id)
    REFERENCES dead_letter(id) ON DELETE CASCADE;

-- The due items of replay jobs that have no audit entry yet, as that entry will read. It is written once the job can no
-- longer be cancelled for the item.
create view unaudited_replay as
select i.job_id, i.position, i.letter_id, i.due_at as at, j.requested_by as operator,
       case j.kind when 'REDRIVE' then 'REDRIVE' else 'REPLAY_FILTER' end as action, j.filter, j.reason
from replay_item i
join replay_job j on j.id = i.job_id
where i.state = 'WAITING' and i.due_at <= now();

-- Blanks the operators' reasons for these dead letters, and returns their ids. A bulk action, which concerned several
-- orders, keeps its reason.
create function blank_reasons(ids bigint[]) returns bigint[] language plpgsql set enable_seqscan = off set jit = off as $$
declare
    summaries bigint[];
    jobs bigint[];
begin
    -- An action by a filter also has an entry without a dead letter. It has the same operator, reason and time.
    select array_agg(s.id), array_agg(s.job_id) into summaries, jobs
    from (select operator, action.reason, count(distinct d.id) as letters, min(at) as first_at, max(at) as last_at
          from (select letter_id, at, operator, reason from dead_letter_action where letter_id = any(ids)
                union all
                select (refusal ->> 0)::bigint, created_at, requested_by, reason
                from replay_job, json_array_elements(refusals) refusal
                where refused > 0) action
          join dead_letter d on d.id = letter_id
          where d.id = any(ids) and action.reason is not null
          group by operator, action.reason, coalesce(d.order_id::text, d.id::text)) own
    join dead_letter_audit s
      on s.letter_id is null and s.at between first_at - interval '1 minute' and last_at + interval '1 minute'
     and (s.operator, s.reason) = (own.operator, own.reason) and s.count <= own.letters;

    -- The jobs come first, because their reasons are being copied into the audit table.
    update replay_job set reason = null where id = any(jobs);
    update dead_letter_audit set reason = null
    where (id = any(summaries) or job_id = any(jobs) or (letter_id = any(ids) and filter is null)) and reason is not null;
    return ids;
end $$;

-- The requests to send an email again that became a replay. They make the request idempotent and count toward the
-- limits on resends.
CREATE TABLE replay_request (
    key uuid NOT NULL,
    letter_id bigint NOT NULL,
    at timestamptz DEFAULT now() NOT NULL
);
ALTER TABLE replay_request ADD CONSTRAINT replay_request_pkey PRIMARY KEY (key);
CREATE INDEX replay_request_by_age ON replay_request (at);
CREATE INDEX replay_request_by_letter ON replay_request (letter_id);
ALTER TABLE replay_request ADD CONSTRAINT replay_request_letter_id_fkey FOREIGN KEY (letter_id)
    REFERENCES dead_letter(id) ON DELETE CASCADE;

-- Emails that were sent again under a new event id.
CREATE TABLE resend (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    at timestamptz DEFAULT now() NOT NULL,
    operator text NOT NULL,
    reason text NOT NULL,
    recipient text NOT NULL,
    original_id uuid,
    redirected boolean
);
ALTER TABLE resend ADD CONSTRAINT resend_pkey PRIMARY KEY (event_id);
CREATE INDEX resend_by_age ON resend (at);
CREATE INDEX resend_of_order ON resend (order_id, at);
CREATE INDEX resend_of_original ON resend (original_id);

-- An email and its resends, which share one row of the shop's outbox. The original has the time -infinity.
create function with_resends(email uuid) returns table (event_id uuid, resent_at timestamptz) language sql stable as $$
    select email, cast('-infinity' as timestamptz)
    union all
    select event_id, at from resend where original_id = email
$$;

-- Whether a later resend has taken the place of this email, which may be a resend itself.
create function is_resent(email uuid) returns boolean language sql stable as $$
    select exists (
        select
        from (select) as one_row
        left join resend own on own.event_id = email
        cross join lateral (
            select at from resend where original_id = coalesce(own.original_id, email)
            union all
            select at from resend -- one without an original id is of the receipt
            where original_id is null and order_id = (
                select order_id from processed_event
                where event_id = email and copy_of is null
                  and coalesce(type, 'id.kabar.OrderPaid.v1') = 'id.kabar.OrderPaid.v1')
            offset 0) later
        where later.at > coalesce(own.at, '-infinity'))
$$;

-- The provider's delivery reports. A report that matches no email yet has no event id.
CREATE TABLE delivery_report (
    id text NOT NULL,
    message_id text NOT NULL,
    kind text NOT NULL,
    at timestamptz NOT NULL,
    detail text,
    received_at timestamptz DEFAULT now() NOT NULL,
    event_id uuid,
    reported_event_id uuid,
    evidence boolean DEFAULT false NOT NULL
);
ALTER TABLE delivery_report ADD CONSTRAINT delivery_report_kind
    CHECK ((kind = ANY (ARRAY['ACCEPTED', 'DELIVERED', 'DELAYED', 'BOUNCED', 'FAILED', 'COMPLAINED']))) NOT VALID;
ALTER TABLE delivery_report ADD CONSTRAINT delivery_report_pkey PRIMARY KEY (id);
CREATE INDEX delivery_report_failed ON delivery_report (event_id) WHERE (kind = ANY (ARRAY['BOUNCED', 'FAILED']));
CREATE INDEX delivery_report_of_event ON delivery_report (event_id) WHERE (event_id IS NOT NULL);
CREATE INDEX delivery_report_unmatched ON delivery_report (received_at) WHERE (event_id IS NULL);
ALTER TABLE delivery_report ADD CONSTRAINT delivery_report_event_id_fkey FOREIGN KEY (event_id)
    REFERENCES processed_event(event_id) ON DELETE CASCADE;

-- Each delivery report with the email that it is about, provided that this installation can have sent the reported
-- message. The event id alone does not prove that, because a staging copy derives the same one.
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
    -- A report can overtake the provider's response only briefly. After a restore, the send can precede the ledger row.
    when r.received_at < least(e.sent_at, greatest(e.created_at, e.last_failed_at, e.sent_at - interval '10 s')) then false
    when '' in (r.message_id, e.provider_message_id) then true
    -- A mail server may reply with another id than its reports use, so its id counts only once a report has repeated it.
    else coalesce(e.provider, 'smtp') = 'smtp' and not exists (
        select from delivery_report where event_id = e.event_id and message_id = e.provider_message_id offset 0)
end;

-- The reports that an email has bounced or failed, unless a later one shows its delivery. The failure wins a tie,
-- because some providers round their times to seconds.
create view standing_failure as
select id, event_id, kind, at, detail
from delivery_report f
where kind in ('BOUNCED', 'FAILED')
  and not exists (select from delivery_report where event_id = f.event_id and kind = 'DELIVERED' and at > f.at offset 0);

-- When the provider's records are next searched for an email with an unknown outcome.
CREATE TABLE message_search (
    event_id uuid NOT NULL,
    due_at timestamptz NOT NULL
);
ALTER TABLE message_search ADD CONSTRAINT message_search_pkey PRIMARY KEY (event_id);
ALTER TABLE message_search ADD CONSTRAINT message_search_event_id_fkey FOREIGN KEY (event_id)
    REFERENCES processed_event(event_id) ON DELETE CASCADE;


-- === Corrections and erasures ========================================================================================
-- order-service lists the orders whose address was corrected or whose customer was erased. This service copies that
-- list, and checks the copy before it renders an email.

-- A copy of order-service's list of corrected and erased orders and their events. It holds ids, and no addresses.
CREATE TABLE corrected_order (
    order_id uuid NOT NULL,
    erased boolean DEFAULT false NOT NULL,
    revision bigint DEFAULT 0 NOT NULL
);
ALTER TABLE corrected_order ADD CONSTRAINT corrected_order_pkey PRIMARY KEY (order_id);
CREATE INDEX corrected_order_by_revision ON corrected_order (revision);
CREATE TRIGGER queue_erasure AFTER INSERT OR UPDATE ON corrected_order FOR EACH ROW WHEN (new.erased)
    EXECUTE FUNCTION queue_new_erasure();

-- One row: the revision of corrected_order, its cursor into order-service's list, and the database server on which it
-- was last complete. orders_restored_at is the restore of orders that the cursor follows.
CREATE TABLE corrected_order_state (
    only_row boolean DEFAULT true NOT NULL,
    revision bigint DEFAULT 0 NOT NULL,
    created_at timestamptz DEFAULT now() NOT NULL,
    completed_on text,
    orders_restored_at timestamptz,
    next_cursor uuid DEFAULT '00000000-0000-0000-0000-000000000000'::uuid NOT NULL,
    CONSTRAINT corrected_order_state_only_row CHECK (only_row)
);
ALTER TABLE corrected_order_state ADD CONSTRAINT corrected_order_state_pkey PRIMARY KEY (only_row);

-- The work that new entries of corrected_order have yet to cause: erasing stored emails, and retrying corrected ones.
CREATE TABLE corrected_order_task (
    id bigint NOT NULL,
    kind text NOT NULL,
    subject uuid NOT NULL,
    former_address json,
    repeat_until timestamptz DEFAULT (now() + '00:02:00'::interval),
    CONSTRAINT corrected_order_task_kind_check CHECK ((kind = ANY (ARRAY['ERASURE', 'CORRECTION', 'FORMER_ADDRESS'])))
)
WITH (autovacuum_vacuum_threshold='1000', autovacuum_vacuum_scale_factor='0');
ALTER TABLE corrected_order_task ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE corrected_order_task ADD CONSTRAINT corrected_order_task_pkey PRIMARY KEY (kind, id);

-- Trigger queue_erasure on corrected_order, when an id is listed as erased. Adds a task, which makes this service erase
-- the stored emails of that id.
create function queue_new_erasure() returns trigger language plpgsql as $$
begin
    insert into corrected_order_task (kind, subject) values ('ERASURE', new.order_id);
    return null;
end $$;

-- Trigger queue_erasure on dead_letter, when one is written that is open or has a payload. If its order, event or
-- requested email is already listed as erased, this adds the task again, because the first one may have finished.
create function queue_erasure_of_dead_letter() returns trigger language plpgsql set enable_seqscan = off as $$
begin
    insert into corrected_order_task (kind, subject)
    select 'ERASURE', order_id
    from corrected_order
    where order_id = any(array[new.order_id, new.event_id, requested_email_id(new.payload)]) and erased;
    return null;
end $$;

-- The latest address of each corrected or erased order, as a digest. It reveals a correction that order-service has
-- lost.
CREATE TABLE confirmed_address (
    order_key uuid NOT NULL,
    digest text NOT NULL,
    confirmed_at timestamptz NOT NULL
);
ALTER TABLE confirmed_address ADD CONSTRAINT confirmed_address_pkey PRIMARY KEY (order_key);

-- Whether an operator's reason may contain an email address. The audit tables have no retention, so an erasure reads
-- only these rows, through partial indexes.
create function may_contain_address(reason text) returns boolean language sql immutable
return reason ~ '@|%40';


-- === Rows' outcomes ==================================================================================================
-- A row is a report in the shop's outbox, the table kabar_outbox in the shop's own database. This service posts each
-- email's outcome to order-service, which writes it to that row.

-- The emails whose outcomes are still to be posted to order-service.
CREATE TABLE finished_email (
    id bigint NOT NULL,
    event_id uuid NOT NULL
)
WITH (autovacuum_vacuum_threshold='1000', autovacuum_vacuum_scale_factor='0');
ALTER TABLE finished_email ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE finished_email ADD CONSTRAINT finished_email_pkey PRIMARY KEY (id);

-- Triggers on processed_event, when an email becomes SENT or ERASED, and on dead_letter, when one of an unsent email is
-- discarded, or one of a bounce or reported failure is added, reopened or resolved. Queues the email in finished_email in
-- the same transaction, so that no outcome is lost. email_outcome determines the outcome when it is posted.
create function note_finished_email() returns trigger language plpgsql as $$
begin
    insert into finished_email (event_id) values (new.event_id);
    return null;
end $$;

-- The outcome for an email's row: "sent" if the email or any resend was sent and has not failed since, otherwise
-- "failed" if any of them has. Otherwise the latest of them decides: "erased", "discarded", or null while it is
-- unfinished. The shop's copy has no outcome.
create function email_outcome(email uuid) returns table (outcome text) language sql stable as $$
    select own.outcome
    from with_resends(email) e
    left join lateral (select * from processed_event where event_id = e.event_id offset 0) p on true
    left join lateral (select * from dead_letter where event_id = e.event_id limit 1) d on true
    cross join lateral (
        select case when p.copy_of is not null then null
                    when is_reported_failure(d.cause) and (d.state <> 'RESOLVED' or exists ( -- a resend has closed it
                        select from resend where original_id = email and at > e.resent_at and at <= d.settled_at offset 0))
                        then 'failed'
                    when p.state in ('SENT', 'ERASED') then lower(p.state)
                    -- Without a payload, the event was lost, and it is sent when the shop reports it again.
                    when (select status from email_status(e.event_id)) = 'DISCARDED' and d.payload is distinct from ''
                        then 'discarded'
               end as outcome
        offset 0) own
    -- An original that the ledger has pruned may have been sent.
    where e.event_id = email or own.outcome = 'sent' or exists (select from processed_event where event_id = email offset 0)
    order by array_position('{sent, failed}', own.outcome), e.resent_at desc
    limit 1
$$;

-- The emails that need a person, and when order-service is next informed. Without a reason, one no longer does.
CREATE TABLE attention_outcome (
    event_id uuid NOT NULL,
    reason text,
    post_at timestamptz DEFAULT now() NOT NULL
);
ALTER TABLE attention_outcome ADD CONSTRAINT attention_outcome_pkey PRIMARY KEY (event_id);
CREATE INDEX attention_outcome_due ON attention_outcome (post_at);


-- === Reconciliation ==================================================================================================
-- This service reads order-service's feed of all events, and recovers those that it has not received from Kafka.

-- One row: the cursor into order-service's event feed, the lease and the last result. A restore rewinds it with the
-- ledger.
CREATE TABLE reconciliation (
    only_row boolean DEFAULT true NOT NULL,
    covered_from timestamptz DEFAULT now() NOT NULL,
    feed_cursor bigint DEFAULT ((EXTRACT(epoch FROM now()) * (1000000)::numeric))::bigint NOT NULL,
    leased_by uuid,
    leased_at timestamptz,
    succeeded_at timestamptz,
    recovered_at timestamptz,
    problem text,
    gap_from timestamptz,
    gap_to timestamptz,
    gap_found_at timestamptz,
    older_reports_from timestamptz,
    failed_after_feed boolean DEFAULT false NOT NULL,
    CONSTRAINT reconciliation_only_row CHECK (only_row)
);
ALTER TABLE reconciliation ADD CONSTRAINT reconciliation_pkey PRIMARY KEY (only_row);

-- Each event of the feed that should cause an email, with its last known status.
CREATE TABLE expected_event (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    occurred_at timestamptz NOT NULL,
    status_at timestamptz DEFAULT now() NOT NULL,
    recovered_at timestamptz,
    type text NOT NULL,
    status text NOT NULL,
    pending boolean GENERATED ALWAYS AS ((status <> ALL (ARRAY['SENT', 'DISCARDED', 'ERASED']))) STORED NOT NULL,
    CONSTRAINT expected_event_status
        CHECK ((status = ANY (ARRAY['UNPUBLISHED', 'UNREAD', 'MISSING', 'QUEUED', 'DEAD_LETTER', 'SENT', 'DISCARDED',
        'ERASED'])))
)
WITH (autovacuum_vacuum_scale_factor='0.02');
ALTER TABLE expected_event ADD CONSTRAINT expected_event_pkey PRIMARY KEY (event_id);
CREATE INDEX expected_event_finished ON expected_event (occurred_at) WHERE (NOT pending);
CREATE INDEX expected_event_lost ON expected_event (order_id)
    WHERE ((recovered_at IS NOT NULL) OR (status = 'MISSING'));
CREATE INDEX expected_event_pending ON expected_event (status, occurred_at, event_id) WHERE pending;
CREATE TRIGGER count_deleted AFTER DELETE ON expected_event REFERENCING OLD TABLE AS changed FOR EACH STATEMENT
    EXECUTE FUNCTION count_expected_events('-1');
CREATE TRIGGER count_inserted AFTER INSERT ON expected_event REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
    EXECUTE FUNCTION count_expected_events('1');
CREATE TRIGGER count_updated_from AFTER UPDATE ON expected_event REFERENCING OLD TABLE AS changed FOR EACH STATEMENT
    EXECUTE FUNCTION count_expected_events('-1');
CREATE TRIGGER count_updated_to AFTER UPDATE ON expected_event REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
    EXECUTE FUNCTION count_expected_events('1');

-- The status of an expected event's email, as in email_status. If the event never arrived and a resend has replaced it,
-- the status is DISCARDED.
create function expected_event_status(event uuid) returns table (status text) language sql stable as $$
    select coalesce(
        (select status from email_status(event)),
        (select 'DISCARDED'
         from expected_event x
         where x.event_id = event and exists (
             select from resend r
             where r.order_id = x.order_id
               and coalesce(r.original_id = x.event_id, x.type = 'id.kabar.OrderPaid.v1') -- no original id: the receipt
             offset 0)))
$$;

-- The rows of expected_event, counted per hour for the balance.
CREATE TABLE expected_event_count (
    hour timestamptz NOT NULL,
    status text NOT NULL,
    recovered boolean NOT NULL,
    events bigint NOT NULL
);
ALTER TABLE expected_event_count ADD CONSTRAINT expected_event_count_pkey PRIMARY KEY (hour, status, recovered);

-- Triggers on expected_event, after every insert, update and delete. Keeps expected_event_count current by adding the
-- statement's new rows (argument 1) or subtracting its old ones (argument -1).
create function count_expected_events() returns trigger language plpgsql as $$
begin
    insert into expected_event_count as c
    select date_trunc('hour', occurred_at, 'UTC'), status, recovered_at is not null, count(*) * tg_argv[0]::integer
    from changed
    group by 1, 2, 3
    on conflict (hour, status, recovered) do update set events = c.events + excluded.events;
    return null;
end $$;


-- === Restores ========================================================================================================
-- A restore or a failover can lose the ledger's records of sent emails. Sending therefore waits until this service has
-- verified the ledger against the checkpoint's copy in Kafka. An email whose record may be lost gets an unknown
-- outcome, unless its row in the shop's outbox shows what became of it.

-- One row that reveals a restore: sending advances its position, and Kafka holds a copy. "server" is ledger_server() at
-- the last verification. An email from before lost_until may have been sent without a record, and so may one from
-- before restarted_at whose event is missing. doubt_provider is the provider that may have accepted them.
CREATE TABLE ledger_checkpoint (
    only_row boolean DEFAULT true NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    provider text,
    server text,
    restarted_at timestamptz,
    rewound_at timestamptz,
    lost_until timestamptz,
    doubt_provider text,
    restore_declared_at timestamptz,
    CONSTRAINT ledger_checkpoint_only_row CHECK (only_row)
)
WITH (autovacuum_vacuum_threshold='1000', autovacuum_vacuum_scale_factor='0');
ALTER TABLE ledger_checkpoint ADD CONSTRAINT ledger_checkpoint_pkey PRIMARY KEY (only_row);
CREATE TRIGGER want_outcomes AFTER UPDATE OF rewound_at ON ledger_checkpoint FOR EACH ROW
    EXECUTE FUNCTION want_outcomes();

-- Identifies the running database server and its data. The value changes with every restart, failover and restore.
create function ledger_server() returns text language sql stable
return extract(epoch from pg_postmaster_start_time())::text || '/' || pg_relation_filepath('processed_event');

-- Whether the ledger can be trusted: VERIFIED, UNVERIFIED or RECONCILIATION_OFF. It takes the checkpoint's server and
-- position, and the highest position that the caller has seen. Every claim checks it, so that no email is claimed
-- between a failover and its detection.
create function ledger_status(verified_server text, stored bigint, seen bigint) returns text language sql stable
return case when stored < seen then 'UNVERIFIED'
            when verified_server is null then 'RECONCILIATION_OFF'
            when verified_server = ledger_server() then 'VERIFIED'
            else 'UNVERIFIED'
       end;

-- Whether the ledger can be trusted, for a caller that has seen no position of the checkpoint.
create view ledger_state as
select ledger_status(server, position, 0) <> 'UNVERIFIED' as verified
from ledger_checkpoint
where only_row;

-- Advances the checkpoint before emails are handed to a provider, and returns its new position. Returns null unless the
-- ledger is VERIFIED, because a restored checkpoint that overtook its copy would hide the restore.
create function advance_checkpoint(seen bigint, provider_in_use text) returns bigint language plpgsql as $$
declare
    advanced bigint;
begin
    update ledger_checkpoint
    set position = greatest(position + 1, (extract(epoch from now()) * 1000000)::bigint),
        provider = provider_in_use
    where ledger_status(server, position, seen) = 'VERIFIED'
    returning position into advanced;
    return advanced;
end $$;

-- For restore.sh or an operator, while this service is stopped: declares that the database was restored, which Kabar
-- cannot detect if Kafka was restored too. Every unsent email from before now then counts as possibly sent.
create function declare_restore() returns void language sql as $$
    update public.ledger_checkpoint
    set server = 'restored', restore_declared_at = now(), lost_until = greatest(lost_until, now())
$$;

-- For an operator, as restore.sh --moved does it: declares that the database is a complete copy of a stopped service's,
-- which starts with a new Kafka. Its unsent emails are then sent normally.
create function declare_move() returns void language sql as $$
    update public.ledger_checkpoint set server = 'moved'
$$;

-- Emails whose records a restore may have lost, with the earliest time at which each can have been queued.
CREATE TABLE unrecorded_event (
    event_id uuid NOT NULL,
    occurred_at timestamptz NOT NULL
);
ALTER TABLE unrecorded_event ADD CONSTRAINT unrecorded_event_pkey PRIMARY KEY (event_id);
CREATE INDEX unrecorded_event_by_time ON unrecorded_event (occurred_at);

-- The earliest known time of an event. One that the shop reports again has its original id, but a later time.
create function first_occurrence(event uuid, reported_at timestamptz) returns table (at timestamptz) language sql stable
begin atomic
    select least(reported_at, (select occurred_at from unrecorded_event where event_id = event));
end;

-- Whether an email may have been sent although the ledger has no record of it. If so, it returns one row: the earliest
-- time of that send, at which the idempotency key's window starts. The optional arguments are:
--   missing         Kafka has lost the event, and so may have lost the latest checkpoint too
--   reported_at     the shop's own time of the report, which counts only if it precedes a declared restore
--   taken_at        the time before which no order-service applied the event's row
--   recovered_from  the same by the shop's clock; set only for a row that order-service had lost
create function possibly_sent_since(
    event uuid, occurred_at timestamptz, missing boolean default false,
    reported_at timestamptz default null, taken_at timestamptz default null, recovered_from timestamptz default null)
returns table (since timestamptz) language sql stable
begin atomic
    -- An earlier installation derived other event ids, so no idempotency key is valid.
    select case when recovered_from is not null
                     and least(taken_at, recovered_from) < (select covered_from from reconciliation where only_row)
                then 'epoch' else earliest.at end
    from ledger_checkpoint, first_occurrence(event, least(
             occurred_at, taken_at, recovered_from, case when reported_at <= restore_declared_at then reported_at end)) earliest
    where only_row and earliest.at <= case
        when recovered_from is null then greatest(lost_until, case when missing then restarted_at end)
        -- A lost row was applied before. Only a ledger that is known to be whole since then shows that it was not mailed.
        when taken_at is null or server is distinct from ledger_server() then 'infinity'
        else greatest(lost_until, restarted_at, (select covered_from from reconciliation where only_row),
                      now() - interval '7 days') -- older records may have been pruned
    end;
end;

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

-- Gives an unknown outcome to an email in the inbox whose record a restore may have lost, and returns whether it did.
-- It revokes a claim, whose owner would otherwise clear the mark with its result.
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

-- Always empty. Its row type describes an arriving email, for enqueue.sql and the next three functions. It is not a
-- composite type, which the restore.sh of earlier releases would not drop.
create view new_email as select * from json_to_recordset('[]') as email (
    place integer, event_id uuid, order_id uuid, type text, occurred_at timestamptz, reported_at timestamptz,
    sequence integer, follows uuid, copy_of uuid, replayed boolean, report_key uuid,
    taken_at timestamptz, recovered_from timestamptz,
    origin json, record_key text, payload text, headers text);

-- Whether enqueue.sql must queue an arriving email although the ledger has it in this state.
create function is_still_to_be_sent(email new_email, ledger_state text) returns boolean
language plpgsql stable as $$
begin
    -- An email that is in the ledger and has left the inbox is ordinarily a duplicate: it is sent, erased,
    -- dead-lettered or discarded. These are the exceptions.
    if repeats_lost_request(email) then
        return true;
    elsif email.copy_of is not null then
        return false;
    elsif ledger_state = 'UNSENT' then
        -- Version 0.1.0 has replayed it through Kafka, or no dead letter has its payload.
        return email.replayed or not exists (
            select from dead_letter
            where event_id = email.event_id and state in ('OPEN', 'DISCARDED') and payload is distinct from '');
    end if;
    return ledger_state = 'SENDING'; -- its attempt has no result, and only a claim from the inbox can take it over
end $$;

-- Whether an arriving email is the shop's repeat of a lost request, and so replaces its open dead letter.
create function repeats_lost_request(email new_email) returns boolean
language plpgsql stable as $$
begin
    -- The email failed because order-service had lost its request, which the shop has now repeated.
    return exists (
        select from dead_letter
        where event_id = email.event_id and state = 'OPEN'
          and (cause = 'UNEXPECTED' and order_id <> email.order_id or reason = 'REQUEST_LOST'));
end $$;

-- Handles a batch of arriving emails for the case that either database has lost data. Of their event ids, "added" are
-- new in the inbox, "unsent" were UNSENT in the ledger, and "repeated" satisfy repeats_lost_request.
create function account_for_lost_data(emails new_email[], added uuid[], unsent uuid[], repeated uuid[]) returns integer
language plpgsql as $$
declare
    completed bigint[];
    withheld integer;
begin
    -- enqueue.sql calls this after it has added the emails. The result is the number that became dead letters.
    -- On an ordinary day, only record_report in step 3 writes anything.

    -- 1. Mark the emails that may have been sent without a record.
    perform mark_possibly_sent(event_id, min(since))
    from unnest(emails) n, possibly_sent_since(coalesce(copy_of, event_id), occurred_at,
                                               reported_at => reported_at, taken_at => taken_at, recovered_from => recovered_from)
    group by event_id
    having event_id = any(added) and not exists (select from processed_event where event_id = n.event_id offset 0);

    -- 2. Complete the dead letters of events and requests that order-service had lost, and mark them as replayed.
    if unsent <> '{}' then
        with updated as (
            update dead_letter d
            set (order_id, payload, headers) = (
                    select order_id, decode(payload, 'base64'), cast(headers as json)
                    from unnest(emails) where event_id = d.event_id limit 1)
            where event_id = any(unsent)
              and (payload = '' or event_id = any(repeated))
            returning id
        )
        select array(table updated) into completed;
        perform replay_dead_letters(completed);
    end if;

    -- 3. Withhold a report that is known under another event id, as after a restore of orders.
    with reports as materialized (
        select withhold_repeated_report(event_id, record_report(report_key, event_id)) as is_withheld
        from unnest(emails)
        where report_key is not null and added <> '{}'
        group by report_key, event_id
        order by report_key, min(place)
    )
    select count(*) into withheld from reports where is_withheld;

    -- 4. Keep the time of each lost row of the shop's outbox, in case the ledger's own loss is detected only later.
    insert into unrecorded_event (event_id, occurred_at)
    select event_id, least(taken_at, recovered_from)
    from unnest(emails)
    where recovered_from is not null and copy_of is null
    order by event_id
    on conflict (event_id) do nothing;

    return withheld;
end $$;

-- One row: since when the outcomes in the shop's outbox must be read, and the database server on which they last were.
CREATE TABLE outcome_recovery (
    only_row boolean DEFAULT true NOT NULL,
    wanted_at timestamptz,
    read_on text,
    CONSTRAINT outcome_recovery_only_row_check CHECK (only_row)
);
ALTER TABLE outcome_recovery ADD CONSTRAINT outcome_recovery_pkey PRIMARY KEY (only_row);

-- Triggers that make this service read the outcomes in the shop's outbox into restored_outcome. The one on
-- ledger_checkpoint fires for each detected or declared restore. The one on processed_event fires when an email without
-- an attempt counts as possibly sent, which suggests an undetected restore; it causes one reading per ledger_server().
create function want_outcomes() returns trigger language plpgsql as $$
begin
    update outcome_recovery set wanted_at = now()
    where tg_table_name = 'ledger_checkpoint' or (wanted_at is null and read_on is distinct from ledger_server());
    return null;
end $$;

-- Since when operators' resends and the mailbox's bounces wait for the outcomes in the shop's outbox, or null if they
-- do not. An unreadable outbox delays them for at most an hour.
create function outcomes_awaited_since() returns timestamptz language sql stable
return (select wanted_at from outcome_recovery where wanted_at > now() - interval '1 hour');

-- Whether claim.sql must postpone an email with an unknown outcome until the outcomes in the shop's outbox have been
-- read. The wait also ends when its idempotency key expires, because it then becomes a dead letter.
create function waits_for_restored_outcome(unknown_since timestamptz, unknown_provider text, key_windows json) returns boolean
language plpgsql stable as $$
begin
    -- After a restore, the email would be repeated under its idempotency key. It waits for the outcome in its row of
    -- the shop's outbox, which may say that it was discarded.
    return unknown_since <= (select wanted_at from outcome_recovery where only_row)
           and idempotency_key_is_valid(unknown_since, unknown_provider, key_windows);
end $$;

-- The outcomes from the shop's outbox whose emails have not arrived since a restore.
CREATE TABLE restored_outcome (
    event_id uuid NOT NULL,
    outcome text NOT NULL
);
ALTER TABLE restored_outcome ADD CONSTRAINT restored_outcome_pkey PRIMARY KEY (event_id, outcome);
CREATE TRIGGER settle_by_outcome AFTER INSERT ON restored_outcome FOR EACH ROW EXECUTE FUNCTION settle_by_outcome();

-- Triggers on inbox, dead_letter and restored_outcome, for every new row. Ordinarily restored_outcome is empty, and it
-- returns at once. After a restore, it applies the outcome from the shop's outbox once both the email and the outcome
-- are here, whichever arrives last. The email becomes sent, bounced, erased or discarded, or is left to an operator.
-- Duplicate rows may give one email several outcomes.
create function settle_by_outcome() returns trigger language plpgsql set enable_seqscan = off as $$
declare
    event constant uuid := new.event_id;
    outcomes constant text[] := array(select outcome from restored_outcome where event_id = event);
    lost timestamptz;
    latest uuid;
begin
    if outcomes = '{}' then
        return null;
    end if;
    perform add_waiting_to_ledger(event);
    if not exists (select from processed_event where event_id = event) then
        return null;
    end if;
    delete from restored_outcome where event_id = event;
    -- The row says nothing new about a resend that follows the lost period.
    lost := (select coalesce(lost_until, '-infinity') from ledger_checkpoint where only_row);
    latest := (select event_id from with_resends(event) where resent_at <= lost order by resent_at desc limit 1);
    perform add_waiting_to_ledger(latest);

    if outcomes && '{sent, failed}' then
        perform settle_as_sent(event, latest, case when 'failed' = any(outcomes) then 'failed' else 'sent' end, lost);
    elsif 'erased' = any(outcomes) then
        -- If the ledger has the erasure, the latest resend has followed it.
        perform mark_erased(array[latest])
        where not exists (select from with_resends(event) join processed_event using (event_id) where state = 'ERASED');
        perform mark_erased(array[event]);
    elsif 'discarded' <> all(outcomes) then
        -- The next posts correct the row if the ledger knows better.
        insert into finished_email (event_id) values (event);
        insert into attention_outcome values (event, split_part(outcomes[1], ' ', 2))
        on conflict (event_id) do update set reason = excluded.reason;
        perform settle_by_attention(latest, split_part(outcomes[1], ' ', 2));
    elsif not exists (select from dead_letter where event_id = event and state = 'DISCARDED')
          and exists (select from processed_event where event_id = event and state in ('UNSENT', 'SENDING')) then
        perform withdraw_email(event, 'WITHDRAWN', 'discarded before a restore', reopen => false);
        perform discard_dead_letters(array(select id from dead_letter where event_id = event),
                                     'notification-service', 'discarded according to the shop''s outbox', withdrawn => true);
    elsif latest <> event then
        -- The resend may have been discarded, or have followed the discard.
        perform settle_by_attention(latest, 'it or this resend was discarded');
    end if;
    return null;
end $$;

-- For settle_by_outcome: applies "sent" or "failed" from an email's row to "latest", which is the email or its last
-- resend before the loss. If the ledger's outcome is newer, it queues that one for the row instead.
create function settle_as_sent(original uuid, latest uuid, in_row text, lost_until timestamptz) returns void
language plpgsql as $$
declare
    in_ledger constant text := (select outcome from email_outcome(original));
    failure constant dead_letter := (
        select d from dead_letter d where reference = 'event:' || latest and is_reported_failure(cause));
begin
    if in_ledger = in_row then
        if in_row = 'failed' then
            insert into finished_email (event_id) values (original); -- outranks "sent" in a duplicate row
            perform settle_by_attention(latest, 'BOUNCED'); -- a resend may be waiting
        end if;
        return;
    end if;

    -- Each of the two outcomes can follow the other, so the ledger's stays if the row cannot have had it.
    if in_ledger in ('sent', 'failed') and (latest <> original or failure.id is not null) then
        if failure.last_failed_at > lost_until
           or exists (select from finished_email join with_resends(original) using (event_id)) then
            insert into finished_email (event_id) values (original);
            return;
        end if;
    end if;

    if mark_sent_by_evidence(latest, '', 'epoch') then
        update processed_event
        set warnings = 'This is the earliest possible time. After a restore, only the shop''s outbox shows that the email or a resend of it was sent. A resend may have gone to another address.'
        where event_id = latest;
    end if;
    if in_row = 'failed' then
        perform open_dead_letter(latest, order_id, 'BOUNCED', 'According to the shop''s outbox, the email failed after it was sent',
                                 1, now(), now(), reopen => true)
        from processed_event where event_id = latest;
    elsif failure.id is not null then
        -- The dead letter keeps the failure's text. With its report, the email would still count as undelivered.
        delete from delivery_report where id = any(array(select id from standing_failure where event_id = latest));
        update dead_letter set state = 'RESOLVED', settled_at = now() where id = failure.id;
        update processed_event
        set warnings = concat_ws(E'\n', warnings, 'It failed, and according to the shop''s outbox was resent or delivered before a restore.')
        where event_id = latest;
    end if;
end $$;

-- For settle_by_outcome: leaves an email to an operator, by withdrawing it from the inbox or ending the automatic
-- replays of its dead letter. Its row may be out of date, so the email may have been replayed and sent before the
-- restore.
create function settle_by_attention(event uuid, reason_in_row text) returns void language plpgsql as $$
declare
    entry constant processed_event := (select p from processed_event p where event_id = event);
    letter constant dead_letter := (select d from dead_letter d where reference = 'event:' || event);
begin
    -- A dead letter is newer than its row if the ledger has lost nothing of it, or an operator has forced a replay since.
    if entry.state in ('SENT', 'ERASED') or letter.id is not null and (entry.unknown_since is null or not exists (
        select from possibly_sent_since(event, least(coalesce(entry.paid_at, '-infinity'), entry.received_at)))) then
        return;
    end if;

    if exists (select from inbox where event_id = event) then
        update processed_event set unknown_since = least(paid_at, now()), unknown_provider = 'unknown'
        where event_id = event and unknown_since is null;
        perform withdraw_email(event, 'OUTCOME_UNKNOWN', format(
            'According to the shop''s outbox, the email needed a person (%s) before a restore. It may have been sent since. '
            'Check its address, because a resend to another one may be lost', reason_in_row), reopen => true)
        from processed_event where event_id = event and state in ('UNSENT', 'SENDING') for update;
        update dead_letter set reason = 'RECORD_LOST' where event_id = event and state = 'OPEN';
    elsif letter.state = 'OPEN' and letter.cause <> 'OUTCOME_UNKNOWN' then
        -- It keeps its cause. Without a provider it has no valid idempotency key, which every automatic retry requires.
        update processed_event set unknown_provider = 'unknown' where event_id = event and unknown_since is not null;
    end if;
end $$;


-- === Operators =======================================================================================================

-- The sessions of signed-in browsers, in the layout of Spring Session JDBC. Times are epoch milliseconds.
CREATE TABLE operator_session (
    primary_id text NOT NULL,
    session_id text NOT NULL,
    creation_time bigint NOT NULL,
    last_access_time bigint NOT NULL,
    max_inactive_interval integer NOT NULL,
    expiry_time bigint NOT NULL,
    principal_name text
);
ALTER TABLE operator_session ADD CONSTRAINT operator_session_pkey PRIMARY KEY (primary_id);
ALTER TABLE operator_session ADD CONSTRAINT operator_session_session_id_key UNIQUE (session_id);

-- The attributes of each operator_session.
CREATE TABLE operator_session_attributes (
    session_primary_id text NOT NULL,
    attribute_name text NOT NULL,
    attribute_bytes bytea NOT NULL
);
ALTER TABLE operator_session_attributes ADD CONSTRAINT operator_session_attributes_pkey PRIMARY KEY (session_primary_id, attribute_name);
ALTER TABLE operator_session_attributes ADD CONSTRAINT operator_session_attributes_session_primary_id_fkey
    FOREIGN KEY (session_primary_id) REFERENCES operator_session(primary_id) ON DELETE CASCADE;

-- The state of each chat alert, and its unposted message.
CREATE TABLE incident (
    alert text NOT NULL,
    open boolean DEFAULT false NOT NULL,
    differs_since timestamptz,
    observed_at timestamptz DEFAULT now() NOT NULL,
    message text,
    post_after timestamptz DEFAULT now() NOT NULL,
    failure text,
    announced_at timestamptz DEFAULT now() NOT NULL
);
ALTER TABLE incident ADD CONSTRAINT incident_pkey PRIMARY KEY (alert);

-- At most one row: when `kabar backup` last succeeded. Without it, no backup is expected.
CREATE TABLE last_backup (
    only_row boolean DEFAULT true NOT NULL,
    completed_at timestamptz NOT NULL,
    CONSTRAINT last_backup_only_row_check CHECK (only_row)
);
ALTER TABLE last_backup ADD CONSTRAINT last_backup_pkey PRIMARY KEY (only_row);


-- === Migrations ======================================================================================================

-- Locks tables exclusively for a migration, while the running instances go on using them. The first lock blocks none of
-- their statements, and waits long enough for PostgreSQL to cancel an autovacuum. Their statements do queue behind the
-- request for the second lock, so that request gives up early, releases the tables that it has, and starts again.
CREATE PROCEDURE lock_for_migration(VARIADIC targets regclass[])
    LANGUAGE plpgsql
    SET lock_timeout TO '2s'
    AS $$
declare
    mode text;
begin
    foreach mode in array array['share update exclusive', 'access exclusive'] loop
        loop
            begin
                -- A concurrent index build would wait for this transaction forever, and keep its lock.
                perform pg_stat_clear_snapshot();
                perform pg_cancel_backend(pid) from pg_stat_progress_create_index
                where datname = current_database() and relid = any(targets) and command = 'CREATE INDEX CONCURRENTLY';
                execute format('lock table %s in %s mode', array_to_string(targets, ', '), mode);
                exit;
            exception when lock_not_available then
                perform pg_sleep(0.2);
            end;
        end loop;
        set local lock_timeout = '100ms';
    end loop;
end $$;
