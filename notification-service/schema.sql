-- The schema that this service's migrations create, for reading; without privileges and daily partitions.
-- Edit only the comment above each table. This command generates the rest, with pg_dump 18:
-- ./mvnw verify -pl :service-support -am -Dit.test=SchemaFilesIT -Dfailsafe.failIfNoSpecifiedTests=false -Dkabar.regenerate=true

CREATE VIEW public.new_email AS
 SELECT place,
    event_id,
    order_id,
    type,
    occurred_at,
    reported_at,
    sequence,
    follows,
    copy_of,
    replayed,
    report_key,
    taken_at,
    recovered_from,
    origin,
    record_key,
    payload,
    headers
   FROM json_to_recordset('[]'::json) email(place integer, event_id uuid, order_id uuid, type text, occurred_at timestamp with time zone, reported_at timestamp with time zone, sequence integer, follows uuid, copy_of uuid, replayed boolean, report_key uuid, taken_at timestamp with time zone, recovered_from timestamp with time zone, origin json, record_key text, payload text, headers text);

CREATE FUNCTION public.account_for_lost_data(emails public.new_email[], added uuid[], unsent uuid[], repeated uuid[]) RETURNS integer
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.add_items_of_older_version() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into replay_item (job_id, position, letter_id, due_at, state)
    select a.job_id, row_number() over (partition by a.job_id order by a.at, a.id), a.letter_id, a.at, 'REPLAYED'
    from added a
    join replay_job j on j.id = a.job_id
    join dead_letter d on d.id = a.letter_id
    where not exists (select from replay_item where job_id = a.job_id);
    return null;
end $$;

CREATE FUNCTION public.add_to_ledger(event_id uuid, order_id uuid, type text, sequence integer DEFAULT NULL::integer, follows uuid DEFAULT NULL::uuid, copy_of uuid DEFAULT NULL::uuid, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, received_at timestamp with time zone DEFAULT NULL::timestamp with time zone, failed_at timestamp with time zone DEFAULT NULL::timestamp with time zone, unknown_since timestamp with time zone DEFAULT NULL::timestamp with time zone, unknown_provider text DEFAULT NULL::text) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    insert into processed_event
        (event_id, order_id, state, attempts, type, sequence, follows, copy_of, paid_at, received_at,
         first_failed_at, last_failed_at, unknown_since, unknown_provider)
    values (event_id, order_id, 'UNSENT', 0, type, sequence, follows, copy_of, occurred_at, received_at,
            failed_at, failed_at, unknown_since, unknown_provider)
    on conflict do nothing;
    return found;
end $$;

CREATE FUNCTION public.add_waiting_to_ledger(event uuid) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
    return (select add_to_ledger(event_id, order_id, type, sequence, follows, copy_of, occurred_at, since)
            from inbox
            where event_id = event);
end $$;

CREATE FUNCTION public.address_of_event(payload bytea) RETURNS text
    LANGUAGE plpgsql STABLE STRICT
    AS $$
begin
    return convert_from(payload, 'UTF8')::json ->> 'customerEmail';
exception when data_exception then
    return null;
end $$;

CREATE FUNCTION public.advance_checkpoint(seen bigint, provider_in_use text) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.awaits_redrive(state text, cause text, redrives integer, max_redrives integer) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN ((state = 'OPEN'::text) AND (cause = 'PROVIDER_UNAVAILABLE'::text) AND (redrives < max_redrives));

CREATE FUNCTION public.cancel_job_of_either_version() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
declare
    -- The statement that cancelled the job has written the same transaction id into the dead letters that it reopened.
    reopened bigint[] := array(
        select id from dead_letter
        where state = 'OPEN' and xmin = (select xmin from replay_job where id = new.id));
begin
    delete from replay_item where job_id = new.id and letter_id = any(reopened);
    delete from dead_letter_audit where job_id = new.id and letter_id = any(reopened);
    return null;
end $$;

CREATE FUNCTION public.cancel_replays(events uuid[]) RETURNS bigint[]
    LANGUAGE sql
    SET enable_seqscan TO 'off'
    AS $$
    with reopened as (
        update dead_letter
        set state = 'OPEN', replays = greatest(0, replays - 1)
        where event_id = any(events) and state = 'REPLAYED'
        returning id)
    select array(select id from reopened)
$$;

CREATE FUNCTION public.claim_emails(events uuid[], claim text, lifetime interval, sending_through text, older_version boolean) RETURNS TABLE(event uuid, unknown_since timestamp with time zone, unknown_provider text, unknown_attempts bigint, sender_form text, former_bodies boolean)
    LANGUAGE plpgsql
    AS $$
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
             type, sequence, follows, copy_of, paid_at, received_at, origin_partition, origin_offset, origin_at, former_bodies)
        select event_id, order_id, 'SENDING', claim, now() + lifetime, 1, case when sending_through is null then claim end,
               case when sending_through is not null then now() end, sending_through,
               type, sequence, follows, copy_of, occurred_at, since, origin_partition, origin_offset, origin_at, older_version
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
            former_bodies = case when e.unknown_since is null then older_version
                                 else e.former_bodies or (older_version and e.attempts = 0) -- a restore left no attempt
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
        returning event_id, sender_form, former_bodies
    ), held as (
        update inbox
        set due_at = now() + lifetime, job_id = null
        where event_id = any(array(select event_id from claimed))
    )
    select c.event_id, p.unknown_since, p.unknown_provider,
           case when p.unknown_since is not null then (
               select count(*) from attempt where event_id = c.event_id and outcome_unknown and at >= p.unknown_since)
           end,
           c.sender_form, c.former_bodies
    from claimed c
    left join unnest(earlier) p using (event_id);
end $$;

CREATE FUNCTION public.claim_is_live(expires_at timestamp with time zone, lifetime interval) RETURNS boolean
    LANGUAGE sql STABLE
    RETURN COALESCE(((expires_at >= now()) AND (expires_at <= (now() + GREATEST(((2)::double precision * lifetime), '00:02:00'::interval)))), false);

CREATE FUNCTION public.complete_untyped_ledger_row() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
    select type, sequence, follows, copy_of
    into new.type, new.sequence, new.follows, new.copy_of
    from inbox
    where event_id = new.event_id;
    if new.state = 'SENDING' and (new.type <> 'id.kabar.OrderPaid.v1' or new.copy_of is not null) then
        return null;
    end if;
    return new;
end $$;

CREATE FUNCTION public.count_expected_events() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into expected_event_count as c
    select date_trunc('hour', occurred_at, 'UTC'), status, recovered_at is not null, count(*) * tg_argv[0]::integer
    from changed
    group by 1, 2, 3
    on conflict (hour, status, recovered) do update set events = c.events + excluded.events;
    return null;
end $$;

CREATE FUNCTION public.dead_letter_status(max_replays integer, max_redrives integer, backoff interval, max_backoff interval, key_windows json) RETURNS TABLE(id bigint, event_id uuid, order_id uuid, cause text, detail text, state text, attempts integer, replays integer, redrives integer, first_failed_at timestamp with time zone, last_failed_at timestamp with time zone, headers json, type text, origin_topic text, origin_partition integer, origin_offset bigint, origin_at timestamp with time zone, quarantined boolean, redrives_automatically boolean, next_retry_at timestamp with time zone, refusal text, reason text, next_actor text)
    LANGUAGE sql STABLE
    AS $$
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
                        case when d.cause = 'BOUNCED' then 'ADDRESS_REFUSED' end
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

CREATE FUNCTION public.declare_move() RETURNS void
    LANGUAGE sql
    AS $$
    update public.ledger_checkpoint set server = 'moved'
$$;

CREATE FUNCTION public.declare_restore() RETURNS void
    LANGUAGE sql
    AS $$
    update public.ledger_checkpoint
    set server = 'restored', restore_declared_at = now(), lost_until = greatest(lost_until, now())
$$;

CREATE FUNCTION public.discard_dead_letters(ids bigint[], by_operator text, why text, withdrawn boolean DEFAULT false) RETURNS integer
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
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

CREATE FUNCTION public.email_expiry(payload bytea) RETURNS timestamp with time zone
    LANGUAGE plpgsql IMMUTABLE STRICT
    AS $_$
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
end $_$;

CREATE FUNCTION public.email_outcome(email uuid) RETURNS TABLE(outcome text)
    LANGUAGE sql STABLE
    AS $$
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

CREATE FUNCTION public.email_status(email uuid) RETURNS TABLE(status text)
    LANGUAGE sql STABLE
    AS $$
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

CREATE FUNCTION public.expected_event_status(event uuid) RETURNS TABLE(status text)
    LANGUAGE sql STABLE
    AS $$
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

CREATE FUNCTION public.expire_dead_letters(events uuid[]) RETURNS integer
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
	-- A forced replay that came too late has not removed the doubt.
	update processed_event
	set unknown_since = overridden_unknown_since, unknown_provider = 'unknown'
	where event_id = any(events) and unknown_since is null and overridden_unknown_since is not null;

	update dead_letter set expired_at = now() where event_id = any(events);
	return discard_dead_letters(
		array(select id from dead_letter where event_id = any(events)), 'notification-service', 'the email expired', withdrawn => true);
end $$;

CREATE FUNCTION public.fill_inbox_columns() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    select * into new.priority, new.expires_at, new.file_size, new.message_size, new.branded, new.confidential
    from read_payload(new.payload, new.type);
    return new;
end $$;

-- Emails whose records a restore may have lost, with the earliest time at which each can have been queued.
CREATE TABLE public.unrecorded_event (
    event_id uuid NOT NULL,
    occurred_at timestamp with time zone NOT NULL
);

CREATE FUNCTION public.first_occurrence(event uuid, reported_at timestamp with time zone) RETURNS TABLE(at timestamp with time zone)
    LANGUAGE sql STABLE
    BEGIN ATOMIC
 SELECT LEAST(reported_at, ( SELECT unrecorded_event.occurred_at
            FROM public.unrecorded_event
           WHERE (unrecorded_event.event_id = first_occurrence.event))) AS "least";
END;

CREATE FUNCTION public.idempotency_key_is_valid(unknown_since timestamp with time zone, unknown_provider text, key_windows json) RETURNS boolean
    LANGUAGE sql STABLE
    RETURN COALESCE((unknown_since > (now() - ((key_windows ->> COALESCE(unknown_provider, ''::text)))::interval)), false);

CREATE FUNCTION public.is_reported_failure(cause text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN (cause = ANY (ARRAY['BOUNCED'::text, 'NOT_SENT_BY_PROVIDER'::text]));

CREATE FUNCTION public.is_resent(email uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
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

CREATE FUNCTION public.is_secret_email(payload bytea) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE STRICT
    AS $$
begin
	if position('"secret"' in payload) = 0 or public.email_expiry(payload) is null then
		return false;
	end if;
	return convert_from(payload, 'UTF8')::json ->> 'secret' is not distinct from 'true';
end $$;

CREATE FUNCTION public.is_still_to_be_sent(email public.new_email, ledger_state text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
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

CREATE FUNCTION public.last_accepted_at() RETURNS timestamp with time zone
    LANGUAGE sql STABLE
    AS $$
    -- Not the shop's copy: an account in a sandbox may mail only its owner. A later time precedes a clock's setback.
    select coalesce(max(sent_at), '-infinity')
    from processed_event
    where state = 'SENT' and copy_of is null and sent_at <= now() + interval '1 minute'
$$;

-- The ledger: each email's claim and outcome. enqueue.sql and claim.sql consult it to drop duplicates.
-- unknown_since is the mark "may be sent". unsent_claim equals owner until the current claim has set that mark, so
-- take_over_email can tell whether an expired claim had reached the provider.
CREATE TABLE public.processed_event (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    state text NOT NULL,
    owner text,
    claim_expires_at timestamp with time zone,
    attempts integer NOT NULL,
    unknown_since timestamp with time zone,
    last_failure text,
    first_failed_at timestamp with time zone,
    last_failed_at timestamp with time zone,
    provider_message_id text,
    sent_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    paid_at timestamp with time zone,
    received_at timestamp with time zone,
    origin_partition integer,
    origin_offset bigint,
    origin_at timestamp with time zone,
    type text,
    sequence integer,
    follows uuid,
    copy_of uuid,
    provider text,
    unknown_provider text,
    unsent_claim text,
    closed_at timestamp with time zone,
    overridden_unknown_since timestamp with time zone,
    confirmed_by text,
    warnings text,
    sender_form text DEFAULT 'OWN'::text NOT NULL,
    former_bodies boolean DEFAULT false NOT NULL,
    sender_replaced boolean DEFAULT false NOT NULL,
    CONSTRAINT processed_event_claimed CHECK (((state = 'SENDING'::text) = ((owner IS NOT NULL) AND (claim_expires_at IS NOT NULL)))),
    CONSTRAINT processed_event_sent CHECK (((state = 'SENT'::text) = ((provider_message_id IS NOT NULL) AND (sent_at IS NOT NULL))))
);

CREATE FUNCTION public.ledger_server() RETURNS text
    LANGUAGE sql STABLE
    RETURN (((EXTRACT(epoch FROM pg_postmaster_start_time()))::text || '/'::text) || pg_relation_filepath('public.processed_event'::regclass));

CREATE FUNCTION public.ledger_status(verified_server text, stored bigint, seen bigint) RETURNS text
    LANGUAGE sql STABLE
    RETURN CASE WHEN (stored < seen) THEN 'UNVERIFIED'::text WHEN (verified_server IS NULL) THEN 'RECONCILIATION_OFF'::text WHEN (verified_server = public.ledger_server()) THEN 'VERIFIED'::text ELSE 'UNVERIFIED'::text END;

CREATE FUNCTION public.mark_erased(events uuid[]) RETURNS integer
    LANGUAGE sql
    AS $$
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

CREATE FUNCTION public.mark_possibly_sent(event uuid, earliest timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.mark_sent_by_evidence(event uuid, message text, accepted_at timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.matching_dead_letters(with_cause text, in_state text, of_order uuid, of_types text[], since timestamp with time zone, until timestamp with time zone, ids bigint[]) RETURNS TABLE(id bigint, last_failed_at timestamp with time zone)
    LANGUAGE sql STABLE
    AS $$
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

CREATE FUNCTION public.matching_dead_letters(with_cause text, in_state text, of_order uuid, of_types text[], since timestamp with time zone, until timestamp with time zone, ids bigint[], copies boolean) RETURNS TABLE(id bigint, last_failed_at timestamp with time zone)
    LANGUAGE sql STABLE
    AS $$
    select *
    from matching_dead_letters(with_cause, in_state, of_order, of_types, since, until, ids) m
    where copies is null or copies = exists (
        select from dead_letter d join processed_event p using (event_id) where d.id = m.id and p.copy_of is not null offset 0)
$$;

CREATE FUNCTION public.may_contain_address(reason text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN (reason ~ '@|%40'::text);

CREATE FUNCTION public.move_to_dead_letters(entry public.processed_event, cause text, reason text, detail text, reopen boolean) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.needs_primary_provider(fallback json, has_files boolean, branded boolean, is_message boolean, unknown_since timestamp with time zone, unknown_provider text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    -- The fallback provider cannot send all of the email, or another provider may have accepted it.
    select has_files and not (fallback ->> 'attachments')::boolean
           or case when unknown_since is not null then unknown_provider is distinct from fallback ->> 'identity'
                   else branded and not (fallback ->> 'brands')::boolean or is_message and not (fallback ->> 'messages')::boolean
              end
$$;

CREATE FUNCTION public.note_finished_email() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into finished_email (event_id) values (new.event_id);
    return null;
end $$;

-- Emails that failed, with their payloads. An event has at most one. Rules read cause and reason; detail is for operators.
CREATE TABLE public.dead_letter (
    id bigint NOT NULL,
    reference text NOT NULL,
    event_id uuid,
    order_id uuid,
    cause text NOT NULL,
    detail text NOT NULL,
    state text NOT NULL,
    attempts integer NOT NULL,
    replays integer DEFAULT 0 NOT NULL,
    first_failed_at timestamp with time zone NOT NULL,
    last_failed_at timestamp with time zone NOT NULL,
    origin_topic text,
    origin_partition integer,
    origin_offset bigint,
    origin_at timestamp with time zone,
    dead_letter_partition integer,
    dead_letter_offset bigint,
    record_key bytea,
    payload bytea,
    headers json NOT NULL,
    settled_at timestamp with time zone,
    redrives integer DEFAULT 0 NOT NULL,
    replayed_at timestamp with time zone,
    email_type text,
    email_received_at timestamp with time zone,
    reason text,
    expired_at timestamp with time zone,
    CONSTRAINT dead_letter_state CHECK ((state = ANY (ARRAY['OPEN'::text, 'REPLAYED'::text, 'RESOLVED'::text, 'DISCARDED'::text])))
);

CREATE FUNCTION public.open_dead_letter(event_id uuid, order_id uuid, cause text, detail text, attempts integer, first_failed_at timestamp with time zone, last_failed_at timestamp with time zone, reopen boolean, record_key bytea DEFAULT NULL::bytea, payload bytea DEFAULT NULL::bytea, headers json DEFAULT '[]'::json, origin_topic text DEFAULT NULL::text, origin_partition integer DEFAULT NULL::integer, origin_offset bigint DEFAULT NULL::bigint, origin_at timestamp with time zone DEFAULT NULL::timestamp with time zone, reference text DEFAULT NULL::text, dead_letter_partition integer DEFAULT NULL::integer, dead_letter_offset bigint DEFAULT NULL::bigint, reason text DEFAULT NULL::text) RETURNS bigint
    LANGUAGE sql
    BEGIN ATOMIC
 INSERT INTO public.dead_letter (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at, record_key, payload, headers, origin_topic, origin_partition, origin_offset, origin_at, dead_letter_partition, dead_letter_offset, reason)
   VALUES (COALESCE(open_dead_letter.reference, ('event:'::text || (open_dead_letter.event_id)::text)), open_dead_letter.event_id, open_dead_letter.order_id, open_dead_letter.cause, open_dead_letter.detail, 'OPEN'::text, open_dead_letter.attempts, open_dead_letter.first_failed_at, open_dead_letter.last_failed_at, open_dead_letter.record_key, open_dead_letter.payload, open_dead_letter.headers, open_dead_letter.origin_topic, open_dead_letter.origin_partition, open_dead_letter.origin_offset, open_dead_letter.origin_at, open_dead_letter.dead_letter_partition, open_dead_letter.dead_letter_offset, open_dead_letter.reason) ON CONFLICT(reference) DO UPDATE SET state = 'OPEN'::text, settled_at = NULL::timestamp with time zone, cause = excluded.cause, reason = excluded.reason, detail = excluded.detail, attempts = excluded.attempts, last_failed_at = excluded.last_failed_at, dead_letter_partition = excluded.dead_letter_partition, dead_letter_offset = excluded.dead_letter_offset
   WHERE open_dead_letter.reopen
   RETURNING dead_letter.id;
END;

CREATE FUNCTION public.open_dead_letter_actors(max_replays integer, max_redrives integer, backoff interval, max_backoff interval, key_windows json) RETURNS TABLE(id bigint, event_id uuid, cause text, detail text, last_failed_at timestamp with time zone, resent boolean, next_actor text)
    LANGUAGE sql STABLE
    AS $$
    -- The next actors of dead_letter_status for all open dead letters, without its look-ups for each unhandled bounce.
    -- A reported failure needs a person unless its email is queued, resent or erased, so only those are passed to it.
    with open as materialized (
        select count(*) from dead_letter where state = 'OPEN'
    ), exceptions as materialized ( -- null if the look-ups are cheaper, as during a backlog
        select case when count(*) < (table open) then coalesce(jsonb_object_agg(id, true), '{}') end as ids
        from (select event_id from inbox
              union all select order_id from resend
              union all select original_id from resend where original_id is not null
              union all select event_id from processed_event where closed_at is not null and state = 'ERASED'
              limit (table open)) found (id)
    )
    select * from ( -- as a subquery, so that the planner omits the columns that the caller does not use
        select id, event_id, cause, detail, last_failed_at, false, 'PERSON'
        from dead_letter
        where state = 'OPEN' and is_reported_failure(cause) and not (table exceptions) ?| array[event_id, order_id]::text[]
        union all
        select id, event_id, cause, detail, last_failed_at, refusal is not distinct from 'ALREADY_RESENT', next_actor
        from dead_letter_status(max_replays, max_redrives, backoff, max_backoff, key_windows)
        where state = 'OPEN' and (is_reported_failure(cause) and not (table exceptions) ?| array[event_id, order_id]::text[]) is not true
    ) actors
$$;

CREATE FUNCTION public.place_dead_letter() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
declare
    email constant processed_event := (select p from processed_event p where event_id = new.event_id);
begin
    if email.event_id is not null then
        new.email_type := coalesce(email.type, 'id.kabar.OrderPaid.v1');
    end if;
    new.email_received_at := coalesce(email.received_at, email.created_at, new.email_received_at, new.first_failed_at);
    return new;
end $$;

-- One row that reveals a restore: sending advances its counter, and Kafka holds a copy.
CREATE TABLE public.ledger_checkpoint (
    only_row boolean DEFAULT true NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    provider text,
    server text,
    restarted_at timestamp with time zone,
    rewound_at timestamp with time zone,
    lost_until timestamp with time zone,
    doubt_provider text,
    restore_declared_at timestamp with time zone,
    CONSTRAINT ledger_checkpoint_only_row CHECK (only_row)
)
WITH (autovacuum_vacuum_threshold='1000', autovacuum_vacuum_scale_factor='0');

-- One row: the cursor into order-service's event feed, the lease and the last result. A restore rewinds it with the ledger.
CREATE TABLE public.reconciliation (
    only_row boolean DEFAULT true NOT NULL,
    covered_from timestamp with time zone DEFAULT now() NOT NULL,
    feed_cursor bigint DEFAULT ((EXTRACT(epoch FROM now()) * (1000000)::numeric))::bigint NOT NULL,
    leased_by uuid,
    leased_at timestamp with time zone,
    succeeded_at timestamp with time zone,
    recovered_at timestamp with time zone,
    problem text,
    gap_from timestamp with time zone,
    gap_to timestamp with time zone,
    gap_found_at timestamp with time zone,
    older_reports_from timestamp with time zone,
    failed_after_feed boolean DEFAULT false NOT NULL,
    CONSTRAINT reconciliation_only_row CHECK (only_row)
);

CREATE FUNCTION public.possibly_sent_since(event uuid, occurred_at timestamp with time zone, missing boolean DEFAULT false, reported_at timestamp with time zone DEFAULT NULL::timestamp with time zone, taken_at timestamp with time zone DEFAULT NULL::timestamp with time zone, recovered_from timestamp with time zone DEFAULT NULL::timestamp with time zone) RETURNS TABLE(since timestamp with time zone)
    LANGUAGE sql STABLE
    BEGIN ATOMIC
 SELECT
         CASE
             WHEN ((possibly_sent_since.recovered_from IS NOT NULL) AND (LEAST(possibly_sent_since.taken_at, possibly_sent_since.recovered_from) < ( SELECT reconciliation.covered_from
                FROM public.reconciliation
               WHERE reconciliation.only_row))) THEN '1970-01-01 00:00:00+00'::timestamp with time zone
             ELSE earliest.at
         END AS at
    FROM public.ledger_checkpoint,
     LATERAL public.first_occurrence(possibly_sent_since.event, LEAST(possibly_sent_since.occurred_at, possibly_sent_since.taken_at, possibly_sent_since.recovered_from,
         CASE
             WHEN (possibly_sent_since.reported_at <= ledger_checkpoint.restore_declared_at) THEN possibly_sent_since.reported_at
             ELSE NULL::timestamp with time zone
         END)) earliest(at)
   WHERE (ledger_checkpoint.only_row AND (earliest.at <=
         CASE
             WHEN (possibly_sent_since.recovered_from IS NULL) THEN GREATEST(ledger_checkpoint.lost_until,
             CASE
                 WHEN possibly_sent_since.missing THEN ledger_checkpoint.restarted_at
                 ELSE NULL::timestamp with time zone
             END)
             WHEN ((possibly_sent_since.taken_at IS NULL) OR (ledger_checkpoint.server IS DISTINCT FROM public.ledger_server())) THEN 'infinity'::timestamp with time zone
             ELSE GREATEST(ledger_checkpoint.lost_until, ledger_checkpoint.restarted_at, ( SELECT reconciliation.covered_from
                FROM public.reconciliation
               WHERE reconciliation.only_row), (now() - '7 days'::interval))
         END));
END;

CREATE FUNCTION public.queue_erasure_of_dead_letter() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
    insert into corrected_order_task (kind, subject)
    select 'ERASURE', order_id
    from corrected_order
    where order_id = any(array[new.order_id, new.event_id, requested_email_id(new.payload)]) and erased;
    return null;
end $$;

CREATE FUNCTION public.queue_new_erasure() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    insert into corrected_order_task (kind, subject) values ('ERASURE', new.order_id);
    return null;
end $$;

CREATE FUNCTION public.read_payload(payload bytea, type text, OUT priority text, OUT expires_at timestamp with time zone, OUT file_size bigint, OUT message_size bigint, OUT branded boolean, OUT confidential boolean) RETURNS record
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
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
end $_$;

CREATE FUNCTION public.record_report(report uuid, event uuid) RETURNS uuid
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.repeats_lost_request(email public.new_email) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
begin
    -- The email failed because order-service had lost its request, which the shop has now repeated.
    return exists (
        select from dead_letter
        where event_id = email.event_id and state = 'OPEN'
          and (cause = 'UNEXPECTED' and order_id <> email.order_id or reason = 'REQUEST_LOST'));
end $$;

CREATE FUNCTION public.replay_dead_letters(ids bigint[], kind text DEFAULT NULL::text, due jsonb DEFAULT NULL::jsonb) RETURNS integer
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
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

CREATE FUNCTION public.requested_email_id(payload bytea) RETURNS uuid
    LANGUAGE plpgsql IMMUTABLE STRICT
    AS $$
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

CREATE FUNCTION public.resolve_dead_letters(events uuid[]) RETURNS integer
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
declare
    changed integer;
begin
    update dead_letter
    set state = 'RESOLVED', settled_at = now()
    where event_id = any(events) and state in ('OPEN', 'REPLAYED');
    get diagnostics changed = row_count;
    return changed;
end $$;

CREATE FUNCTION public.settle_as_sent(original uuid, latest uuid, in_row text, lost_until timestamp with time zone) RETURNS void
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.settle_by_attention(event uuid, reason_in_row text) RETURNS void
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.settle_by_outcome() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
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

CREATE FUNCTION public.take_over_email(event uuid, lifetime interval) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.waits_for_earlier_email(its_order uuid, its_sequence integer, its_arrival bigint, predecessor uuid, is_copy boolean, waiting_since timestamp with time zone, max_wait interval, max_redrives integer) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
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

CREATE FUNCTION public.waits_for_restored_outcome(unknown_since timestamp with time zone, unknown_provider text, key_windows json) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
begin
    -- After a restore, the email would be repeated under its idempotency key. It waits up to an hour for the outcome
    -- in its row of the shop's outbox, which may say that it was discarded.
    return unknown_since <= (select wanted_at from outcome_recovery where wanted_at > now() - interval '1 hour')
           and idempotency_key_is_valid(unknown_since, unknown_provider, key_windows);
end $$;

CREATE FUNCTION public.want_outcomes() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
    update outcome_recovery set wanted_at = now()
    where tg_table_name = 'ledger_checkpoint' or (wanted_at is null and read_on is distinct from ledger_server());
    return null;
end $$;

CREATE FUNCTION public.with_resends(email uuid) RETURNS TABLE(event_id uuid, resent_at timestamp with time zone)
    LANGUAGE sql STABLE
    AS $$
    select email, cast('-infinity' as timestamptz)
    union all
    select event_id, at from resend where original_id = email
$$;

CREATE FUNCTION public.withdraw_email(event uuid, cause text, detail text, reopen boolean) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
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

CREATE FUNCTION public.withhold_repeated_report(event uuid, other uuid) RETURNS boolean
    LANGUAGE plpgsql STRICT
    AS $$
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

-- The failed attempts of an email, or of an unreadable record's dead letter.
CREATE TABLE public.attempt (
    event_id uuid,
    letter_id bigint,
    number integer NOT NULL,
    at timestamp with time zone NOT NULL,
    cause text NOT NULL,
    detail text NOT NULL,
    provider_status integer,
    outcome_unknown boolean NOT NULL,
    provider text,
    reason text,
    CONSTRAINT attempt_of_one CHECK ((num_nonnulls(event_id, letter_id) = 1))
);

-- The emails that need a person, and when order-service is next informed. Without a reason, one no longer does.
CREATE TABLE public.attention_outcome (
    event_id uuid NOT NULL,
    reason text,
    post_at timestamp with time zone DEFAULT now() NOT NULL
);

-- The latest address of each corrected or erased order, as a digest. It reveals a correction that order-service has lost.
CREATE TABLE public.confirmed_address (
    order_key uuid NOT NULL,
    digest text NOT NULL,
    confirmed_at timestamp with time zone NOT NULL
);

-- A copy of order-service's list of corrected and erased orders and their events. It holds ids, and no addresses.
CREATE TABLE public.corrected_order (
    order_id uuid NOT NULL,
    erased boolean DEFAULT false NOT NULL,
    revision bigint DEFAULT 0 NOT NULL
);

-- One row: the revision of corrected_order, its cursor into order-service's list, and the database server on which it was last complete.
CREATE TABLE public.corrected_order_state (
    only_row boolean DEFAULT true NOT NULL,
    revision bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    completed_on text,
    next_since timestamp with time zone,
    orders_restored_at timestamp with time zone,
    next_cursor uuid DEFAULT '00000000-0000-0000-0000-000000000000'::uuid NOT NULL,
    CONSTRAINT corrected_order_state_only_row CHECK (only_row)
);

-- The work that new entries of corrected_order have yet to cause: erasing stored emails, and retrying corrected ones.
CREATE TABLE public.corrected_order_task (
    id bigint NOT NULL,
    kind text NOT NULL,
    subject uuid NOT NULL,
    former_address json,
    repeat_until timestamp with time zone DEFAULT (now() + '00:02:00'::interval),
    CONSTRAINT corrected_order_task_kind_check CHECK ((kind = ANY (ARRAY['ERASURE'::text, 'CORRECTION'::text, 'FORMER_ADDRESS'::text])))
)
WITH (autovacuum_vacuum_threshold='1000', autovacuum_vacuum_scale_factor='0');

ALTER TABLE public.corrected_order_task ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.corrected_order_task_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

-- The actions on dead letters. An entry outlives its dead letter.
CREATE TABLE public.dead_letter_audit (
    id bigint NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    operator text NOT NULL,
    action text NOT NULL,
    letter_id bigint,
    filter text,
    count integer NOT NULL,
    reason text,
    job_id bigint
);

-- The dead letters of a replay job.
CREATE TABLE public.replay_item (
    job_id bigint NOT NULL,
    "position" integer NOT NULL,
    letter_id bigint NOT NULL,
    state text DEFAULT 'WAITING'::text NOT NULL,
    refusal text,
    settled_at timestamp with time zone,
    due_at timestamp with time zone,
    CONSTRAINT replay_item_state CHECK ((state = ANY (ARRAY['WAITING'::text, 'REPLAYED'::text, 'REFUSED'::text])))
);

-- Replays of dead letters, by an operator or automatic, with their rate.
CREATE TABLE public.replay_job (
    id bigint NOT NULL,
    kind text NOT NULL,
    requested_by text NOT NULL,
    reason text,
    filter text NOT NULL,
    per_second integer NOT NULL,
    state text DEFAULT 'RUNNING'::text NOT NULL,
    letters integer NOT NULL,
    replayed integer DEFAULT 0 NOT NULL,
    refused integer DEFAULT 0 NOT NULL,
    waits_for text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    ended_at timestamp with time zone,
    ended_by text,
    refusals json DEFAULT '[]'::json NOT NULL,
    cancelled integer DEFAULT 0 NOT NULL,
    CONSTRAINT replay_job_ended CHECK (((state = 'RUNNING'::text) = (ended_at IS NULL))),
    CONSTRAINT replay_job_kind CHECK ((kind = ANY (ARRAY['OPERATOR'::text, 'REDRIVE'::text]))),
    CONSTRAINT replay_job_state CHECK ((state = ANY (ARRAY['RUNNING'::text, 'DONE'::text, 'CANCELLED'::text])))
);

CREATE VIEW public.unaudited_replay AS
 SELECT i.job_id,
    i."position",
    i.letter_id,
    i.due_at AS at,
    j.requested_by AS operator,
        CASE j.kind
            WHEN 'REDRIVE'::text THEN 'REDRIVE'::text
            ELSE 'REPLAY_FILTER'::text
        END AS action,
    j.filter,
    j.reason
   FROM (public.replay_item i
     JOIN public.replay_job j ON ((j.id = i.job_id)))
  WHERE ((i.state = 'WAITING'::text) AND (i.due_at <= now()));

CREATE VIEW public.dead_letter_action AS
 SELECT dead_letter_audit.letter_id,
    dead_letter_audit.at,
    dead_letter_audit.operator,
    dead_letter_audit.action,
    dead_letter_audit.reason,
    dead_letter_audit.job_id
   FROM public.dead_letter_audit
  WHERE ((dead_letter_audit.letter_id IS NOT NULL) AND (dead_letter_audit.at <= now()))
UNION ALL
 SELECT unaudited_replay.letter_id,
    unaudited_replay.at,
    unaudited_replay.operator,
    unaudited_replay.action,
    unaudited_replay.reason,
    unaudited_replay.job_id
   FROM public.unaudited_replay;

ALTER TABLE public.dead_letter_audit ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.dead_letter_audit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

ALTER TABLE public.dead_letter ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.dead_letter_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

-- The provider's delivery reports. A report that matches no email yet has no event id.
CREATE TABLE public.delivery_report (
    id text NOT NULL,
    message_id text NOT NULL,
    kind text NOT NULL,
    at timestamp with time zone NOT NULL,
    detail text,
    received_at timestamp with time zone DEFAULT now() NOT NULL,
    event_id uuid,
    reported_event_id uuid,
    evidence boolean DEFAULT false NOT NULL
);

-- Each event of the feed that should cause an email, with its last known status.
CREATE TABLE public.expected_event (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    occurred_at timestamp with time zone NOT NULL,
    status_at timestamp with time zone DEFAULT now() NOT NULL,
    recovered_at timestamp with time zone,
    type text NOT NULL,
    status text NOT NULL,
    pending boolean GENERATED ALWAYS AS ((status <> ALL (ARRAY['SENT'::text, 'DISCARDED'::text, 'ERASED'::text]))) STORED NOT NULL,
    CONSTRAINT expected_event_status CHECK ((status = ANY (ARRAY['UNPUBLISHED'::text, 'UNREAD'::text, 'MISSING'::text, 'QUEUED'::text, 'DEAD_LETTER'::text, 'SENT'::text, 'DISCARDED'::text, 'ERASED'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.02');

-- The rows of expected_event, counted per hour for the balance.
CREATE TABLE public.expected_event_count (
    hour timestamp with time zone NOT NULL,
    status text NOT NULL,
    recovered boolean NOT NULL,
    events bigint NOT NULL
);

-- The latest failed call of each email, by which all instances compare replies. FailedCall describes the columns.
-- shared_at marks an email that is retried because three recipients got its refusal.
CREATE TABLE public.failed_call (
    event_id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    recipient smallint,
    blames_recipient boolean NOT NULL,
    signature integer,
    signature_since timestamp with time zone NOT NULL,
    witness smallint,
    shared_at timestamp with time zone
);

-- The emails whose outcomes are still to be posted to order-service.
CREATE TABLE public.finished_email (
    id bigint NOT NULL,
    event_id uuid NOT NULL
)
WITH (autovacuum_vacuum_threshold='1000', autovacuum_vacuum_scale_factor='0');

ALTER TABLE public.finished_email ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.finished_email_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

-- The queue: unsent emails with their payloads and due times. While an email is claimed, due_at is the end of its claim.
-- reported means that the email is the replay of a dead letter.
CREATE TABLE public.inbox (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    arrived bigint NOT NULL,
    since timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    reported boolean DEFAULT false NOT NULL,
    job_id bigint,
    origin_topic text,
    origin_partition integer,
    origin_offset bigint,
    origin_at timestamp with time zone,
    record_key bytea,
    payload bytea NOT NULL,
    headers json NOT NULL,
    type text,
    occurred_at timestamp with time zone,
    sequence integer,
    follows uuid,
    copy_of uuid,
    large boolean DEFAULT false NOT NULL,
    priority text DEFAULT 'ORDINARY'::text NOT NULL,
    expires_at timestamp with time zone,
    file_size bigint,
    message_size bigint,
    branded boolean DEFAULT false NOT NULL,
    confidential boolean DEFAULT false NOT NULL
)
WITH (autovacuum_vacuum_threshold='1000', autovacuum_vacuum_scale_factor='0.1');

ALTER TABLE public.inbox ALTER COLUMN arrived ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.inbox_arrived_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

-- The state of each chat alert, and its unposted message.
CREATE TABLE public.incident (
    alert text NOT NULL,
    open boolean DEFAULT false NOT NULL,
    differs_since timestamp with time zone,
    observed_at timestamp with time zone DEFAULT now() NOT NULL,
    message text,
    post_after timestamp with time zone DEFAULT now() NOT NULL,
    failure text,
    announced_at timestamp with time zone DEFAULT now() NOT NULL
);

-- At most one row: when `kabar backup` last succeeded. Without it, no backup is expected.
CREATE TABLE public.last_backup (
    only_row boolean DEFAULT true NOT NULL,
    completed_at timestamp with time zone NOT NULL,
    CONSTRAINT last_backup_only_row_check CHECK (only_row)
);

CREATE VIEW public.ledger_state AS
 SELECT (public.ledger_status(server, "position", (0)::bigint) <> 'UNVERIFIED'::text) AS verified
   FROM public.ledger_checkpoint
  WHERE only_row;

-- When the provider's records are next searched for an email with an unknown outcome.
CREATE TABLE public.message_search (
    event_id uuid NOT NULL,
    due_at timestamp with time zone NOT NULL
);

-- The sessions of signed-in browsers, in the layout of Spring Session JDBC. Times are epoch milliseconds.
CREATE TABLE public.operator_session (
    primary_id text NOT NULL,
    session_id text NOT NULL,
    creation_time bigint NOT NULL,
    last_access_time bigint NOT NULL,
    max_inactive_interval integer NOT NULL,
    expiry_time bigint NOT NULL,
    principal_name text
);

-- The attributes of each operator_session.
CREATE TABLE public.operator_session_attributes (
    session_primary_id text NOT NULL,
    attribute_name text NOT NULL,
    attribute_bytes bytea NOT NULL
);

-- One row: since when the outcomes in the shop's outbox must be read, and the database server on which they last were.
CREATE TABLE public.outcome_recovery (
    only_row boolean DEFAULT true NOT NULL,
    wanted_at timestamp with time zone,
    read_on text,
    CONSTRAINT outcome_recovery_only_row_check CHECK (only_row)
);

-- The sending state that all instances share, in one row: pauses, outages and rejections of the account.
CREATE TABLE public.provider (
    only_row boolean DEFAULT true NOT NULL,
    throttled_until timestamp with time zone,
    next_call_at timestamp with time zone,
    manual text DEFAULT 'AUTOMATIC'::text NOT NULL,
    manual_since timestamp with time zone DEFAULT now() NOT NULL,
    manual_by text,
    manual_reason text,
    trusted_at timestamp with time zone,
    shut_until timestamp with time zone,
    outage_since timestamp with time zone,
    refusal text,
    last_failure text,
    quota boolean DEFAULT false NOT NULL,
    forced_retry_at timestamp with time zone,
    untried_probe_at timestamp with time zone,
    failures_in_doubt integer DEFAULT 0 NOT NULL,
    CONSTRAINT provider_manual CHECK ((manual = ANY (ARRAY['AUTOMATIC'::text, 'PAUSED'::text, 'FORCED'::text]))),
    CONSTRAINT provider_only_row CHECK (only_row)
);

-- The operators' changes of the sending state.
CREATE TABLE public.provider_audit (
    id bigint NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    operator text NOT NULL,
    manual text NOT NULL,
    reason text NOT NULL
);

ALTER TABLE public.provider_audit ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.provider_audit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE VIEW public.provider_permission AS
 SELECT ((provider.manual = 'FORCED'::text) OR ((provider.manual = 'AUTOMATIC'::text) AND (NOT pause.throttled) AND (provider.shut_until IS NULL))) AS active,
    ((provider.manual = 'AUTOMATIC'::text) AND (NOT pause.throttled) AND ((provider.shut_until < now()) OR (provider.shut_until > (now() + '00:06:00'::interval)))) AS probe,
    (provider.manual <> 'PAUSED'::text) AS fallback
   FROM public.provider,
    LATERAL ( SELECT COALESCE(((provider.throttled_until >= now()) AND (provider.throttled_until <= (now() + '00:06:00'::interval))), false) AS throttled) pause;

-- Unused. Instances of an early version recorded here that they considered the provider unavailable.
CREATE TABLE public.provider_report (
    instance text NOT NULL,
    trust text NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT provider_report_trust CHECK ((trust = ANY (ARRAY['PROBE'::text, 'SPARED'::text])))
);

ALTER TABLE public.replay_job ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.replay_job_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE VIEW public.replay_job_progress AS
 SELECT id,
    kind,
    requested_by,
    reason,
    filter,
    per_second,
    state,
    letters,
    replayed,
    refused,
    waits_for,
    created_at,
    due_at,
    ended_at,
    ended_by,
    refusals,
    cancelled,
    ( SELECT count(*) AS count
           FROM public.inbox
          WHERE (inbox.job_id = j.id)) AS in_inbox,
    ( SELECT json_object_agg(counts.state, counts.count) AS json_object_agg
           FROM ( SELECT dead_letter.state,
                    count(*) AS count
                   FROM public.dead_letter
                  WHERE (dead_letter.id IN ( SELECT replay_item.letter_id
                           FROM public.replay_item
                          WHERE ((replay_item.job_id = j.id) AND (replay_item.due_at <= now()))))
                  GROUP BY dead_letter.state) counts) AS today
   FROM public.replay_job j;

-- The requests to send an email again that became a replay. They make the request idempotent and count toward the limits on resends.
CREATE TABLE public.replay_request (
    key uuid NOT NULL,
    letter_id bigint NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE VIEW public.report_match AS
 SELECT r.id,
    r.kind,
    r.message_id,
    r.at,
    r.received_at,
    r.event_id AS linked_event_id,
    e.event_id,
    (e.state = 'SENT'::text) AS sent
   FROM (public.delivery_report r
     CROSS JOIN LATERAL ( SELECT processed_event.event_id,
            processed_event.order_id,
            processed_event.state,
            processed_event.owner,
            processed_event.claim_expires_at,
            processed_event.attempts,
            processed_event.unknown_since,
            processed_event.last_failure,
            processed_event.first_failed_at,
            processed_event.last_failed_at,
            processed_event.provider_message_id,
            processed_event.sent_at,
            processed_event.created_at,
            processed_event.paid_at,
            processed_event.received_at,
            processed_event.origin_partition,
            processed_event.origin_offset,
            processed_event.origin_at,
            processed_event.type,
            processed_event.sequence,
            processed_event.follows,
            processed_event.copy_of,
            processed_event.provider,
            processed_event.unknown_provider,
            processed_event.unsent_claim,
            processed_event.closed_at,
            processed_event.overridden_unknown_since
           FROM public.processed_event
          WHERE (processed_event.event_id = r.reported_event_id)
        UNION ALL
         SELECT processed_event.event_id,
            processed_event.order_id,
            processed_event.state,
            processed_event.owner,
            processed_event.claim_expires_at,
            processed_event.attempts,
            processed_event.unknown_since,
            processed_event.last_failure,
            processed_event.first_failed_at,
            processed_event.last_failed_at,
            processed_event.provider_message_id,
            processed_event.sent_at,
            processed_event.created_at,
            processed_event.paid_at,
            processed_event.received_at,
            processed_event.origin_partition,
            processed_event.origin_offset,
            processed_event.origin_at,
            processed_event.type,
            processed_event.sequence,
            processed_event.follows,
            processed_event.copy_of,
            processed_event.provider,
            processed_event.unknown_provider,
            processed_event.unsent_claim,
            processed_event.closed_at,
            processed_event.overridden_unknown_since
           FROM public.processed_event
          WHERE ((r.reported_event_id IS NULL) AND (processed_event.provider_message_id = NULLIF(r.message_id, ''::text)))
 LIMIT 1) e)
  WHERE
        CASE
            WHEN (e.state <> 'SENT'::text) THEN (r.received_at >= LEAST(e.unknown_since, e.overridden_unknown_since, ( SELECT min(attempt.at) AS min
               FROM public.attempt
              WHERE ((attempt.event_id = e.event_id) AND attempt.outcome_unknown))))
            WHEN ((r.message_id <> ''::text) AND (r.message_id = btrim(e.provider_message_id, '<>'::text))) THEN true
            WHEN (r.received_at < GREATEST(e.created_at, e.last_failed_at, (e.sent_at - '00:00:10'::interval))) THEN false
            WHEN ((''::text = r.message_id) OR (''::text = e.provider_message_id)) THEN true
            ELSE ((COALESCE(e.provider, 'smtp'::text) = 'smtp'::text) AND (NOT (EXISTS ( SELECT
               FROM public.delivery_report
              WHERE ((delivery_report.event_id = e.event_id) AND (delivery_report.message_id = e.provider_message_id))
             OFFSET 0))))
        END;

-- The event ids of each order number, kind and reference. A second one means that order-service had lost the first.
CREATE TABLE public.reported_email (
    report_key uuid NOT NULL,
    event_id uuid NOT NULL,
    other_event_id uuid,
    received_at timestamp with time zone DEFAULT now() NOT NULL
);

-- Emails that were sent again under a new event id.
CREATE TABLE public.resend (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    operator text NOT NULL,
    reason text NOT NULL,
    recipient text NOT NULL,
    original_id uuid,
    redirected boolean
);

-- The outcomes from the shop's outbox whose emails have not arrived since a restore.
CREATE TABLE public.restored_outcome (
    event_id uuid NOT NULL,
    outcome text NOT NULL
);

CREATE VIEW public.standing_failure AS
 SELECT id,
    event_id,
    kind,
    at,
    detail
   FROM public.delivery_report f
  WHERE ((kind = ANY (ARRAY['BOUNCED'::text, 'FAILED'::text])) AND (NOT (EXISTS ( SELECT
           FROM public.delivery_report
          WHERE ((delivery_report.event_id = f.event_id) AND (delivery_report.kind = 'DELIVERED'::text) AND (delivery_report.at > f.at))
         OFFSET 0))));

ALTER TABLE ONLY public.attention_outcome
    ADD CONSTRAINT attention_outcome_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.confirmed_address
    ADD CONSTRAINT confirmed_address_pkey PRIMARY KEY (order_key);

ALTER TABLE ONLY public.corrected_order
    ADD CONSTRAINT corrected_order_pkey PRIMARY KEY (order_id);

ALTER TABLE ONLY public.corrected_order_state
    ADD CONSTRAINT corrected_order_state_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.corrected_order_task
    ADD CONSTRAINT corrected_order_task_pkey PRIMARY KEY (kind, id);

ALTER TABLE public.dead_letter_audit
    ADD CONSTRAINT dead_letter_audit_action CHECK ((action = ANY (ARRAY['SHOW'::text, 'REPLAY'::text, 'REPLAY_FILTER'::text, 'REDRIVE'::text, 'CANCEL'::text, 'DISCARD'::text, 'DISCARD_FILTER'::text, 'ARRIVED'::text, 'DISMISS'::text]))) NOT VALID;

ALTER TABLE ONLY public.dead_letter_audit
    ADD CONSTRAINT dead_letter_audit_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.dead_letter
    ADD CONSTRAINT dead_letter_one_per_reference UNIQUE (reference);

ALTER TABLE ONLY public.dead_letter
    ADD CONSTRAINT dead_letter_pkey PRIMARY KEY (id);

ALTER TABLE public.delivery_report
    ADD CONSTRAINT delivery_report_kind CHECK ((kind = ANY (ARRAY['ACCEPTED'::text, 'DELIVERED'::text, 'DELAYED'::text, 'BOUNCED'::text, 'FAILED'::text, 'COMPLAINED'::text]))) NOT VALID;

ALTER TABLE ONLY public.delivery_report
    ADD CONSTRAINT delivery_report_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.expected_event_count
    ADD CONSTRAINT expected_event_count_pkey PRIMARY KEY (hour, status, recovered);

ALTER TABLE ONLY public.expected_event
    ADD CONSTRAINT expected_event_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.failed_call
    ADD CONSTRAINT failed_call_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.finished_email
    ADD CONSTRAINT finished_email_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.incident
    ADD CONSTRAINT incident_pkey PRIMARY KEY (alert);

ALTER TABLE ONLY public.last_backup
    ADD CONSTRAINT last_backup_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.ledger_checkpoint
    ADD CONSTRAINT ledger_checkpoint_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.message_search
    ADD CONSTRAINT message_search_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.operator_session_attributes
    ADD CONSTRAINT operator_session_attributes_pkey PRIMARY KEY (session_primary_id, attribute_name);

ALTER TABLE ONLY public.operator_session
    ADD CONSTRAINT operator_session_pkey PRIMARY KEY (primary_id);

ALTER TABLE ONLY public.operator_session
    ADD CONSTRAINT operator_session_session_id_key UNIQUE (session_id);

ALTER TABLE ONLY public.outcome_recovery
    ADD CONSTRAINT outcome_recovery_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.processed_event
    ADD CONSTRAINT processed_event_pkey PRIMARY KEY (event_id);

ALTER TABLE public.processed_event
    ADD CONSTRAINT processed_event_state CHECK ((state = ANY (ARRAY['SENDING'::text, 'UNSENT'::text, 'SENT'::text, 'ERASED'::text]))) NOT VALID;

ALTER TABLE ONLY public.provider_audit
    ADD CONSTRAINT provider_audit_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.provider
    ADD CONSTRAINT provider_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.provider_report
    ADD CONSTRAINT provider_report_pkey PRIMARY KEY (instance);

ALTER TABLE ONLY public.reconciliation
    ADD CONSTRAINT reconciliation_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.replay_item
    ADD CONSTRAINT replay_item_pkey PRIMARY KEY (job_id, "position");

ALTER TABLE ONLY public.replay_job
    ADD CONSTRAINT replay_job_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.replay_request
    ADD CONSTRAINT replay_request_pkey PRIMARY KEY (key);

ALTER TABLE ONLY public.reported_email
    ADD CONSTRAINT reported_email_pkey PRIMARY KEY (report_key);

ALTER TABLE ONLY public.resend
    ADD CONSTRAINT resend_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.restored_outcome
    ADD CONSTRAINT restored_outcome_pkey PRIMARY KEY (event_id, outcome);

ALTER TABLE ONLY public.unrecorded_event
    ADD CONSTRAINT unrecorded_event_pkey PRIMARY KEY (event_id);

CREATE UNIQUE INDEX attempt_of_event ON public.attempt USING btree (event_id, number) WHERE (event_id IS NOT NULL);

CREATE UNIQUE INDEX attempt_of_letter ON public.attempt USING btree (letter_id, number) WHERE (letter_id IS NOT NULL);

CREATE INDEX attention_outcome_due ON public.attention_outcome USING btree (post_at);

CREATE INDEX corrected_order_by_revision ON public.corrected_order USING btree (revision);

CREATE INDEX dead_letter_audit_by_job ON public.dead_letter_audit USING btree (job_id) WHERE (job_id IS NOT NULL);

CREATE INDEX dead_letter_audit_by_letter ON public.dead_letter_audit USING btree (letter_id) WHERE (letter_id IS NOT NULL);

CREATE INDEX dead_letter_audit_with_address ON public.dead_letter_audit USING btree (id) WHERE public.may_contain_address(reason);

CREATE INDEX dead_letter_by_email ON public.dead_letter USING btree (public.requested_email_id(payload)) WHERE (public.requested_email_id(payload) IS NOT NULL);

CREATE INDEX dead_letter_by_email_time ON public.dead_letter USING btree (email_received_at);

CREATE INDEX dead_letter_by_event ON public.dead_letter USING btree (event_id) WHERE (event_id IS NOT NULL);

CREATE INDEX dead_letter_by_expiry ON public.dead_letter USING btree (public.email_expiry(payload)) WHERE ((state = 'OPEN'::text) AND (public.email_expiry(payload) IS NOT NULL));

CREATE INDEX dead_letter_by_order ON public.dead_letter USING btree (order_id) WHERE (order_id IS NOT NULL);

CREATE INDEX dead_letter_expired ON public.dead_letter USING btree (expired_at) WHERE (expired_at IS NOT NULL);

CREATE INDEX dead_letter_open_by_age ON public.dead_letter USING btree (last_failed_at) WHERE (state = 'OPEN'::text);

CREATE INDEX dead_letter_open_unsent ON public.dead_letter USING btree (cause, last_failed_at) WHERE ((state = 'OPEN'::text) AND (NOT public.is_reported_failure(cause)));

CREATE INDEX dead_letter_replayed ON public.dead_letter USING btree (id) WHERE (state = 'REPLAYED'::text);

CREATE INDEX dead_letter_settled_by_age ON public.dead_letter USING btree (settled_at) WHERE (settled_at IS NOT NULL);

CREATE INDEX dead_letter_to_copy ON public.dead_letter USING btree (id) WHERE (dead_letter_offset IS NULL);

CREATE INDEX dead_letter_unsent_by_provider ON public.dead_letter USING btree (event_id) WHERE ((state = 'OPEN'::text) AND (cause = 'NOT_SENT_BY_PROVIDER'::text));

CREATE INDEX delivery_report_failed ON public.delivery_report USING btree (event_id) WHERE (kind = ANY (ARRAY['BOUNCED'::text, 'FAILED'::text]));

CREATE INDEX delivery_report_of_event ON public.delivery_report USING btree (event_id) WHERE (event_id IS NOT NULL);

CREATE INDEX delivery_report_unmatched ON public.delivery_report USING btree (received_at) WHERE (event_id IS NULL);

CREATE INDEX expected_event_finished ON public.expected_event USING btree (occurred_at) WHERE (NOT pending);

CREATE INDEX expected_event_lost ON public.expected_event USING btree (order_id) WHERE ((recovered_at IS NOT NULL) OR (status = 'MISSING'::text));

CREATE INDEX expected_event_pending ON public.expected_event USING btree (status, occurred_at, event_id) WHERE pending;

CREATE INDEX failed_call_by_signature ON public.failed_call USING btree (signature, at) WHERE (signature IS NOT NULL);

CREATE INDEX failed_call_by_time ON public.failed_call USING btree (at);

CREATE INDEX failed_call_shared ON public.failed_call USING btree (shared_at) WHERE (shared_at IS NOT NULL);

CREATE INDEX inbox_by_email ON public.inbox USING btree (public.requested_email_id(payload)) WHERE (public.requested_email_id(payload) IS NOT NULL);

CREATE INDEX inbox_by_lane ON public.inbox USING btree (priority, large, (due_at AT TIME ZONE 'UTC'::text));

CREATE INDEX inbox_by_type_and_time ON public.inbox USING btree (COALESCE(type, 'id.kabar.OrderPaid.v1'::text), since) WHERE (NOT reported);

CREATE INDEX inbox_due ON public.inbox USING btree (due_at, large);

CREATE INDEX inbox_expiring ON public.inbox USING btree (expires_at) WHERE (expires_at IS NOT NULL);

CREATE INDEX inbox_of_job ON public.inbox USING btree (job_id) WHERE (job_id IS NOT NULL);

CREATE INDEX inbox_of_order ON public.inbox USING btree (order_id, arrived);

CREATE INDEX processed_event_by_type_and_time ON public.processed_event USING btree (COALESCE(type, 'id.kabar.OrderPaid.v1'::text), COALESCE(received_at, created_at)) WHERE (owner IS NULL);

CREATE INDEX processed_event_closed_by_age ON public.processed_event USING btree (closed_at) WHERE (closed_at IS NOT NULL);

CREATE INDEX processed_event_of_message ON public.processed_event USING btree (provider_message_id) WHERE (provider_message_id IS NOT NULL);

CREATE INDEX processed_event_of_order ON public.processed_event USING btree (order_id);

CREATE INDEX processed_event_sent_by_age ON public.processed_event USING btree (sent_at) WHERE (state = 'SENT'::text);

CREATE INDEX processed_event_unsent_by_age ON public.processed_event USING btree (last_failed_at) WHERE (state = 'UNSENT'::text);

CREATE INDEX provider_audit_with_address ON public.provider_audit USING btree (id) WHERE public.may_contain_address(reason);

CREATE INDEX replay_item_by_letter ON public.replay_item USING btree (letter_id);

CREATE INDEX replay_item_waiting ON public.replay_item USING btree (job_id, "position") WHERE (state = 'WAITING'::text);

CREATE INDEX replay_job_by_due_time ON public.replay_job USING btree (due_at) WHERE (state = 'RUNNING'::text);

CREATE INDEX replay_job_ended_by_age ON public.replay_job USING btree (ended_at) WHERE (ended_at IS NOT NULL);

CREATE UNIQUE INDEX replay_job_one_redrive ON public.replay_job USING btree (kind) WHERE ((kind = 'REDRIVE'::text) AND (state = 'RUNNING'::text));

CREATE INDEX replay_request_by_age ON public.replay_request USING btree (at);

CREATE INDEX replay_request_by_letter ON public.replay_request USING btree (letter_id);

CREATE INDEX reported_email_by_age ON public.reported_email USING btree (received_at);

CREATE INDEX resend_by_age ON public.resend USING btree (at);

CREATE INDEX resend_of_order ON public.resend USING btree (order_id, at);

CREATE INDEX resend_of_original ON public.resend USING btree (original_id);

CREATE INDEX unrecorded_event_by_time ON public.unrecorded_event USING btree (occurred_at);

CREATE TRIGGER add_items_of_older_version AFTER INSERT ON public.dead_letter_audit REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.add_items_of_older_version();

CREATE TRIGGER cancel_job_of_either_version AFTER UPDATE OF state ON public.replay_job FOR EACH ROW WHEN ((new.state = 'CANCELLED'::text)) EXECUTE FUNCTION public.cancel_job_of_either_version();

CREATE TRIGGER complete_untyped_ledger_row BEFORE INSERT ON public.processed_event FOR EACH ROW WHEN (((new.type IS NULL) AND (new.state <> 'SENT'::text))) EXECUTE FUNCTION public.complete_untyped_ledger_row();

CREATE TRIGGER count_deleted AFTER DELETE ON public.expected_event REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.count_expected_events('-1');

CREATE TRIGGER count_inserted AFTER INSERT ON public.expected_event REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.count_expected_events('1');

CREATE TRIGGER count_updated_from AFTER UPDATE ON public.expected_event REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.count_expected_events('-1');

CREATE TRIGGER count_updated_to AFTER UPDATE ON public.expected_event REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.count_expected_events('1');

CREATE TRIGGER fill_inbox_columns BEFORE INSERT OR UPDATE OF payload ON public.inbox FOR EACH ROW EXECUTE FUNCTION public.fill_inbox_columns();

CREATE TRIGGER move_dead_letter BEFORE UPDATE OF state ON public.dead_letter FOR EACH ROW WHEN (((new.event_id IS NOT NULL) AND (new.state = ANY (ARRAY['OPEN'::text, 'DISCARDED'::text])))) EXECUTE FUNCTION public.place_dead_letter();

CREATE TRIGGER note_finished_email AFTER INSERT OR UPDATE OF state ON public.dead_letter FOR EACH ROW WHEN (((new.event_id IS NOT NULL) AND ((new.state = 'DISCARDED'::text) OR public.is_reported_failure(new.cause)))) EXECUTE FUNCTION public.note_finished_email();

CREATE TRIGGER note_finished_email AFTER UPDATE OF state ON public.processed_event FOR EACH ROW WHEN (((new.state = ANY (ARRAY['SENT'::text, 'ERASED'::text])) AND (new.state <> old.state))) EXECUTE FUNCTION public.note_finished_email();

CREATE TRIGGER place_dead_letter BEFORE INSERT OR UPDATE OF event_id ON public.dead_letter FOR EACH ROW WHEN (((new.event_id IS NOT NULL) AND (new.email_received_at IS NULL))) EXECUTE FUNCTION public.place_dead_letter();

CREATE TRIGGER queue_erasure AFTER INSERT OR UPDATE ON public.corrected_order FOR EACH ROW WHEN (new.erased) EXECUTE FUNCTION public.queue_new_erasure();

CREATE TRIGGER queue_erasure AFTER INSERT OR UPDATE OF order_id, event_id, state, payload ON public.dead_letter FOR EACH ROW WHEN (((new.state = 'OPEN'::text) OR (new.payload IS NOT NULL))) EXECUTE FUNCTION public.queue_erasure_of_dead_letter();

CREATE TRIGGER settle_by_outcome AFTER INSERT ON public.dead_letter FOR EACH ROW EXECUTE FUNCTION public.settle_by_outcome();

CREATE TRIGGER settle_by_outcome AFTER INSERT ON public.inbox FOR EACH ROW EXECUTE FUNCTION public.settle_by_outcome();

CREATE TRIGGER settle_by_outcome AFTER INSERT ON public.restored_outcome FOR EACH ROW EXECUTE FUNCTION public.settle_by_outcome();

CREATE TRIGGER want_outcomes AFTER UPDATE OF rewound_at ON public.ledger_checkpoint FOR EACH ROW EXECUTE FUNCTION public.want_outcomes();

CREATE TRIGGER want_outcomes AFTER INSERT OR UPDATE OF unknown_since ON public.processed_event FOR EACH ROW WHEN (((new.attempts = 0) AND (new.unknown_since IS NOT NULL))) EXECUTE FUNCTION public.want_outcomes();

ALTER TABLE ONLY public.attempt
    ADD CONSTRAINT attempt_event_id_fkey FOREIGN KEY (event_id) REFERENCES public.processed_event(event_id) ON DELETE CASCADE;

ALTER TABLE ONLY public.attempt
    ADD CONSTRAINT attempt_letter_id_fkey FOREIGN KEY (letter_id) REFERENCES public.dead_letter(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.delivery_report
    ADD CONSTRAINT delivery_report_event_id_fkey FOREIGN KEY (event_id) REFERENCES public.processed_event(event_id) ON DELETE CASCADE;

ALTER TABLE ONLY public.failed_call
    ADD CONSTRAINT failed_call_event_id_fkey FOREIGN KEY (event_id) REFERENCES public.processed_event(event_id) ON DELETE CASCADE;

ALTER TABLE ONLY public.message_search
    ADD CONSTRAINT message_search_event_id_fkey FOREIGN KEY (event_id) REFERENCES public.processed_event(event_id) ON DELETE CASCADE;

ALTER TABLE ONLY public.operator_session_attributes
    ADD CONSTRAINT operator_session_attributes_session_primary_id_fkey FOREIGN KEY (session_primary_id) REFERENCES public.operator_session(primary_id) ON DELETE CASCADE;

ALTER TABLE ONLY public.replay_item
    ADD CONSTRAINT replay_item_job_id_fkey FOREIGN KEY (job_id) REFERENCES public.replay_job(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.replay_item
    ADD CONSTRAINT replay_item_letter_id_fkey FOREIGN KEY (letter_id) REFERENCES public.dead_letter(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.replay_request
    ADD CONSTRAINT replay_request_letter_id_fkey FOREIGN KEY (letter_id) REFERENCES public.dead_letter(id) ON DELETE CASCADE;
