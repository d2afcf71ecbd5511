-- The schema that this service's migrations create, for reading; without privileges and daily partitions.
-- Edit only the comment above each table. This command generates the rest, with pg_dump 18:
-- ./mvnw verify -pl :service-support -am -Dit.test=SchemaFilesIT -Dfailsafe.failIfNoSpecifiedTests=false -Dkabar.regenerate=true

CREATE FUNCTION public.address_beginnings(text[]) RETURNS text[]
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    RETURN ARRAY(SELECT "left"(lower((address.address COLLATE "C")), n.n) AS "left" FROM unnest($1) address(address), LATERAL generate_series(1, length(address.address)) n(n) WHERE (address.address !~~ '%@kabar.invalid'::text));

CREATE FUNCTION public.address_key(text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    AS $_$
begin
	if getdatabaseencoding() <> 'UTF8' then -- others cannot normalize; the planner would evaluate both branches of a case
		return '@';
	end if;
	return regexp_replace(lower(normalize(replace($1, '%40', '@'), NFD) collate "C"), '[^a-z0-9@]', '', 'g');
end $_$;

CREATE FUNCTION public.address_keys(VARIADIC text[]) RETURNS text[]
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    RETURN ARRAY(SELECT public.address_key(address.address) AS address_key FROM unnest($1) address(address) UNION SELECT 'erased'::text FROM unnest($1) address(address) WHERE (address.address ~~ '%@kabar.invalid'::text));

CREATE FUNCTION public.assign_position() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
	-- Held until the commit is visible, so no change can appear behind one that a reader has seen. It is the transaction's
	-- last lock, because a deferred trigger that another has queued runs after all those that the statements have queued.
	perform pg_advisory_xact_lock(hashtext('address_change'));
	update public.address_change set position = nextval('public.address_change_position') where token = new.token;
	return null;
end $$;

CREATE FUNCTION public.is_later(id bigint, ms bigint, other_id bigint, other_ms bigint) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    RETURN (COALESCE((id > other_id), false) OR (ms > other_ms));

CREATE FUNCTION public.row_position(row_key text) RETURNS bigint[]
    LANGUAGE sql IMMUTABLE
    RETURN ARRAY[("substring"(row_key, '@(-?[0-9]+)$'::text))::bigint, ("substring"(row_key, '^([0-9]+)@'::text))::bigint];

-- The position of each order number's newest correction, and its address while it precedes its order.
CREATE TABLE public.latest_correction (
    order_number text NOT NULL,
    row_id bigint,
    created_ms bigint NOT NULL,
    address text,
    reason text,
    requested_by text,
    applies_until timestamp with time zone,
    row_key text,
    by_request boolean DEFAULT false NOT NULL
);

CREATE FUNCTION public.correction_is_outranked(number text, correction_row text) RETURNS boolean
    LANGUAGE sql STABLE
    RETURN (EXISTS (SELECT FROM public.latest_correction, public.row_position(correction_is_outranked.correction_row) p(p) WHERE ((latest_correction.order_number = correction_is_outranked.number) AND (latest_correction.address IS NULL) AND (NOT public.is_later(p.p[2], p.p[1], latest_correction.row_id, latest_correction.created_ms)))));

CREATE FUNCTION public.correction_is_resolved(number text, correction_row text) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
	select public.correction_is_outranked(number, correction_row) or exists (
		select from public.orders o
		where o.order_number = number
			and (exists (select from public.applied_correction where order_id = o.id and row_key = correction_row)
				or exists (select from public.erased_order where order_id = o.id)))
$$;

CREATE FUNCTION public.declare_shop_restore() RETURNS void
    LANGUAGE sql
    AS $$
	insert into public.outbox_audit (operator, action, selected, count)
	select current_user, 'restore', to_json(coalesce(
		(select max(created_at) from public.orders), (select min(installed_on) from public.flyway_schema_history))) #>> '{}', 0;
	update public.row_comparison set untraced_at = clock_timestamp();
	update public.row_outcome set due = true, changed_at = now() where outcome = 'failed' and row_keys <> '{}';
$$;

CREATE FUNCTION public.declare_shop_restore_by_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform public.declare_shop_restore() where public.uncompared_restore() is null;
	return null;
end
$$;

CREATE FUNCTION public.erase_attachments(uuid[]) RETURNS void
    LANGUAGE sql
    AS $_$
	update public.attachment
	set name = null, content_id = null, sha256 = null, content = null
	where (aggregate_id = any($1) or event_id = any($1)) and sha256 is not null
$_$;

CREATE FUNCTION public.erase_attachments_of_order() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform public.erase_attachments(array[new.order_id]);
	return null;
end $$;

CREATE FUNCTION public.erase_email_redirect() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	delete from public.email_redirect where email_id = new.id;
	return null;
end $$;

CREATE FUNCTION public.erase_emails_of_order() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	update public.email_request set recipient = null, data = null where order_id = new.order_id;
	return null;
end $$;

CREATE FUNCTION public.erase_secret() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	new.secret_data := null;
	new.concerns := null;
	return new;
end $$;

CREATE FUNCTION public.event_feed_add() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    AS $$
declare
	wal_position pg_catalog.pg_lsn := '0/0';
begin
	if (new.aggregate_type operator(pg_catalog.=) 'Order'
			or (new.aggregate_type operator(pg_catalog.=) 'Email' and new.event_type operator(pg_catalog.=) 'EmailRequested'))
		and new.replayed_at is null then
		if pg_catalog.current_setting('wal_level') operator(pg_catalog.=) 'logical' then
			wal_position := pg_catalog.pg_current_wal_insert_lsn();
		end if;
		insert into public.event_feed_intake (outbox_position, id, occurred_at, lsn, bucket, aggregate_id, event_type)
		values (new.position, new.id, new.created_at, wal_position, new.bucket, new.aggregate_id, new.event_type);
	end if;
	return null;
end $$;

CREATE FUNCTION public.event_feed_discard() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'public', 'pg_temp'
    AS $$
begin
	update public.event_feed_intake set discarded = true where outbox_position = old.position;
	update public.event_feed set discarded = true where id = old.id;
	return null;
end $$;

CREATE FUNCTION public.event_feed_expire() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	insert into public.event_feed_expired as e
	select (occurred_at at time zone 'UTC')::date, max(position), min(occurred_at), max(occurred_at)
	from deleted
	group by 1
	order by 1
	on conflict (day) do update
	set last_position = greatest(e.last_position, excluded.last_position),
		first_at = least(e.first_at, excluded.first_at),
		last_at = greatest(e.last_at, excluded.last_at);
	return null;
end $$;

CREATE FUNCTION public.failed_corrections(number text) RETURNS text[]
    LANGUAGE sql STABLE
    AS $$
	select array(
		select row_key
		from public.rejected_report r
		join public.rejected_row on report_id = r.id
		where coalesce(r.order_number, r.order_id::text) = number and r.kind = 'correction'
			and not public.correction_is_resolved(number, row_key))
$$;

CREATE FUNCTION public.list_erased_order() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	insert into public.erased_order
	values (new.id, public.order_event_ids(new.id), clock_timestamp())
	on conflict do nothing;
	return null;
end $$;

CREATE FUNCTION public.lock_email_key(its_kind text, its_key text, OUT namespace uuid, OUT taken boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
begin
    perform pg_advisory_xact_lock(hashtextextended('email ' || its_kind || ' ' || its_key, 0));
    select id, exists (select from email_request where kind = its_kind and key = its_key)
    into namespace, taken
    from event_id_namespace;
end $$;

CREATE FUNCTION public.log_address_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	if tg_argv[0] = 'REJECTED_CORRECTION' then
		insert into public.address_change (kind, report_id) values (tg_argv[0], new.id);
	else
		insert into public.address_change (kind, order_id) values (tg_argv[0], new.order_id);
	end if;
	return null;
end $$;

CREATE FUNCTION public.name_endings(text) RETURNS text[]
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    RETURN ARRAY(SELECT DISTINCT "right"(name.name[1], n.n) AS "right" FROM regexp_matches(public.address_key($1), '([^@]{0,16})@'::text, 'g'::text) name(name), generate_series(0, 16) n(n));

-- Requested emails. A row stays permanently, because its kind and key make the request idempotent.
CREATE TABLE public.email_request (
    id uuid NOT NULL,
    event_id uuid NOT NULL,
    kind text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    order_id uuid,
    recipient text,
    locale text,
    data json,
    data_expired boolean DEFAULT false NOT NULL,
    order_paid boolean NOT NULL,
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone,
    secret boolean DEFAULT false NOT NULL,
    secret_data json,
    brand text,
    message boolean DEFAULT false NOT NULL,
    private boolean DEFAULT false NOT NULL,
    reference text COLLATE pg_catalog."C",
    concerns text,
    cc_or_bcc boolean DEFAULT false NOT NULL,
    CONSTRAINT email_request_has_recipient CHECK (((order_id IS NOT NULL) OR (recipient IS NOT NULL)))
);

-- The confirmation, payment and cancellation of an order, unless its own row holds them.
CREATE TABLE public.milestone (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    reference text NOT NULL COLLATE pg_catalog."C",
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    reported_at timestamp with time zone
);

-- Each order with its customer, amounts and status.
CREATE TABLE public.orders (
    id uuid NOT NULL,
    version integer NOT NULL,
    customer_email text NOT NULL,
    total_amount bigint NOT NULL,
    currency text NOT NULL,
    status text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    paid_at timestamp with time zone,
    customer_locale text,
    customer_name text,
    order_number text COLLATE pg_catalog."C",
    items json,
    shipping_amount bigint,
    tax_amount bigint,
    tax_included boolean,
    discount_amount bigint,
    data json,
    refunded_amount bigint DEFAULT 0 NOT NULL,
    payment_event_id uuid,
    follow_ups integer DEFAULT 0 NOT NULL,
    last_event_id uuid,
    last_event_at timestamp with time zone,
    adjustments json,
    rounding_amount bigint,
    payment_recorded_at timestamp with time zone,
    payment_silent boolean DEFAULT false NOT NULL,
    confirmation_event_id uuid,
    former_emails text[],
    brand text,
    pay_later_revision bigint,
    placed_by_row bigint,
    CONSTRAINT orders_currency_check CHECK ((currency ~ '^[A-Z]{3}$'::text)),
    CONSTRAINT orders_customer_email_check CHECK (((octet_length(customer_email) >= 3) AND (octet_length(customer_email) <= 254))),
    CONSTRAINT orders_paid_at_its_time CHECK (((status = 'PAID'::text) = (paid_at IS NOT NULL))),
    CONSTRAINT orders_status_check CHECK ((status = ANY (ARRAY['PENDING'::text, 'PAID'::text, 'CANCELLED'::text])))
);

-- The event of an order that was cancelled after its payment.
CREATE TABLE public.paid_cancellation (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    reference text NOT NULL COLLATE pg_catalog."C",
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    cancelled_at timestamp with time zone,
    refundable_amount bigint
);

-- The refunds of an order.
CREATE TABLE public.refund (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    reference text NOT NULL COLLATE pg_catalog."C",
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    amount bigint NOT NULL,
    refunded_amount bigint NOT NULL,
    reason text,
    refunded_at timestamp with time zone,
    details json,
    revised_amount bigint,
    CONSTRAINT refund_amount_check CHECK ((amount > 0))
);

-- The shipments of an order.
CREATE TABLE public.shipment (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    reference text NOT NULL COLLATE pg_catalog."C",
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    carrier text,
    tracking_number text,
    tracking_url text,
    shipped_at timestamp with time zone,
    details json
);

-- The tracking details that were added to a shipment later; at most one row per shipment.
CREATE TABLE public.tracking_update (
    event_id uuid CONSTRAINT shipment_event_id_not_null NOT NULL,
    order_id uuid CONSTRAINT shipment_order_id_not_null NOT NULL,
    reference text CONSTRAINT shipment_reference_not_null NOT NULL COLLATE pg_catalog."C",
    sequence integer CONSTRAINT shipment_sequence_not_null NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamp with time zone,
    created_at timestamp with time zone CONSTRAINT shipment_created_at_not_null NOT NULL,
    carrier text,
    tracking_number text,
    tracking_url text,
    shipped_at timestamp with time zone,
    details json
);

CREATE FUNCTION public.order_event_ids(uuid) RETURNS uuid[]
    LANGUAGE sql STABLE
    RETURN array_remove(ARRAY(SELECT unnest(ARRAY[orders.payment_event_id, orders.confirmation_event_id, orders.last_event_id]) AS unnest FROM public.orders WHERE (orders.id = $1) UNION SELECT refund.event_id FROM public.refund WHERE (refund.order_id = $1) UNION SELECT shipment.event_id FROM public.shipment WHERE (shipment.order_id = $1) UNION SELECT tracking_update.event_id FROM public.tracking_update WHERE (tracking_update.order_id = $1) UNION SELECT milestone.event_id FROM public.milestone WHERE (milestone.order_id = $1) UNION SELECT paid_cancellation.event_id FROM public.paid_cancellation WHERE (paid_cancellation.order_id = $1) UNION SELECT email_request.event_id FROM public.email_request WHERE (email_request.order_id = $1)), NULL::uuid);

-- The done rows of the shop's outbox that this database has. A done row without an entry was lost.
CREATE TABLE public.applied_row (
    row_key text NOT NULL COLLATE pg_catalog."C",
    done_ms bigint NOT NULL
);

CREATE FUNCTION public.orders_server() RETURNS text
    LANGUAGE sql STABLE
    RETURN (((EXTRACT(epoch FROM pg_postmaster_start_time()))::text || '/'::text) || pg_relation_filepath('public.applied_row'::regclass));

CREATE FUNCTION public.outbox_archive_extend(days integer) RETURNS integer
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'public', 'pg_temp'
    SET "TimeZone" TO 'UTC'
    SET lock_timeout TO '500ms'
    AS $$
declare
	day date;
	name text;
	created integer := 0;
begin
	if days not between 0 and 366 then
		raise exception 'days must be between 0 and 366, not %', days;
	end if;
	perform pg_advisory_xact_lock(hashtext('outbox_archive')); -- several relays may do this duty at once
	for ahead in 0 .. days loop
		day := current_date + ahead;
		name := 'outbox_archive_' || to_char(day, 'YYYYMMDD');
		if to_regclass('public.' || name) is null
				and not exists (select from public.outbox_archive_default where published_at >= day and published_at < day + 1) then
			execute format('create table public.%I partition of public.outbox_archive for values from (%L) to (%L)',
				name, day::timestamptz, (day + 1)::timestamptz);
			created := created + 1;
		end if;
	end loop;
	return created;
end $$;

CREATE FUNCTION public.outbox_archive_prune(days integer) RETURNS integer
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'public', 'pg_temp'
    SET "TimeZone" TO 'UTC'
    SET lock_timeout TO '500ms'
    AS $_$
declare
	name text;
	dropped integer := 0;
begin
	if days not between 1 and 36500 then
		raise exception 'days must be between 1 and 36500, not %', days;
	end if;
	perform pg_advisory_xact_lock(hashtext('outbox_archive'));
	for name in
		select c.relname from pg_inherits i join pg_class c on c.oid = i.inhrelid
		where i.inhparent = 'public.outbox_archive'::regclass and c.relname ~ '^outbox_archive_[0-9]{8}$'
			and to_date(right(c.relname, 8), 'YYYYMMDD') < current_date - days
		order by 1
	loop
		execute format('drop table public.%I', name);
		dropped := dropped + 1;
	end loop;
	delete from public.outbox_archive_default where ctid = any (array(
		select ctid from public.outbox_archive_default where published_at < current_date - days limit 10000));
	return dropped;
end $_$;

CREATE FUNCTION public.outbox_release() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'public', 'pg_temp'
    AS $$
begin
	update public.outbox_bucket set released = released + 1, released_in = pg_current_xact_id()
	where bucket = old.bucket and released_in is distinct from pg_current_xact_id();
	return null;
end $$;

CREATE FUNCTION public.outbox_replay_cancel(job bigint) RETURNS integer
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'public', 'pg_temp'
    AS $$
declare
	forgotten integer;
begin
	update public.outbox_replay set finished_at = clock_timestamp(), cancelled = true where id = job and finished_at is null;
	if not found then
		return null;
	end if;
	delete from public.outbox_replay_event where replay = job;
	get diagnostics forgotten = row_count;
	return forgotten;
end $$;

CREATE FUNCTION public.outbox_replay_start(by_operator text, why text, criteria text, rate integer, most integer, the_id uuid, the_aggregate text, the_type text, since timestamp with time zone, before timestamp with time zone, first_id uuid, last_id uuid) RETURNS bigint
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'public', 'pg_temp'
    AS $$
declare
	job bigint;
	noted integer;
begin
	if rate not between 1 and 100000 or most < 1 then
		raise exception 'rate must be between 1 and 100000, not %, and most be positive', rate;
	end if;
	insert into public.outbox_replay (operator, reason, selected, events, per_second)
	values (by_operator, why, criteria, 0, rate) returning id into job;
	insert into public.outbox_replay_event (replay, position, id, aggregate_type, aggregate_id, event_type, payload, headers, created_at)
	select job, position, id, aggregate_type, aggregate_id, event_type, payload, headers, created_at
	from public.outbox_replayable(the_id, the_aggregate, the_type, since, before, first_id, last_id)
	limit most::bigint + 1;
	get diagnostics noted = row_count;
	if noted > most then
		delete from public.outbox_replay where id = job;
		return null;
	end if;
	update public.outbox_replay set events = noted, finished_at = case when noted = 0 then clock_timestamp() end where id = job;
	return job;
end $$;

CREATE FUNCTION public.outbox_replay_step() RETURNS integer
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'public', 'pg_temp'
    AS $$
declare
	job public.outbox_replay;
	moved integer;
begin
	if exists (select from public.outbox_bucket where paused_at is not null) then
		return 0;
	end if;
	select * into job from public.outbox_replay
	where finished_at is null and next_at <= clock_timestamp()
	order by next_at limit 1
	for update skip locked;
	if not found then
		return 0;
	end if;
	with next as (
		delete from public.outbox_replay_event e
		using (select replay, position from public.outbox_replay_event
			where replay = job.id order by position limit job.per_second) n
		where e.replay = n.replay and e.position = n.position
		returning e.*)
	insert into public.outbox_event (id, aggregate_type, aggregate_id, event_type, payload, headers, created_at, replayed_at)
	select id, aggregate_type, aggregate_id, event_type, payload, headers, created_at, clock_timestamp()
	from next order by position;
	get diagnostics moved = row_count;
	update public.outbox_replay
	set sent = sent + moved, next_at = clock_timestamp() + interval '1 second',
		finished_at = case when sent + moved >= events then clock_timestamp() end
	where id = job.id;
	return moved;
end $$;

-- Published events, in one partition per day and a default partition.
CREATE TABLE public.outbox_archive (
    published_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id text NOT NULL,
    event_type text NOT NULL,
    payload json,
    headers json,
    created_at timestamp with time zone NOT NULL,
    partition integer NOT NULL,
    "offset" bigint NOT NULL,
    replayed_at timestamp with time zone
)
PARTITION BY RANGE (published_at);

CREATE FUNCTION public.outbox_replayable(the_id uuid, the_aggregate text, the_type text, since timestamp with time zone, before timestamp with time zone, first_id uuid, last_id uuid) RETURNS SETOF public.outbox_archive
    LANGUAGE sql STABLE
    AS $$
	select *
	from outbox_archive a
	where a.replayed_at is null and a.payload is not null
		and (the_id is null or a.id = the_id)
		and (the_aggregate is null or a.aggregate_id = the_aggregate)
		and (the_type is null or a.event_type = the_type)
		and (since is null or a.published_at >= since)
		and (before is null or a.published_at < before)
		and (first_id is null or a.id >= first_id)
		and (last_id is null or a.id <= last_id)
$$;

CREATE FUNCTION public.record_correction(corrected uuid, at_row bigint, at_ms bigint) RETURNS void
    LANGUAGE sql
    BEGIN ATOMIC
 INSERT INTO public.latest_correction (order_number, row_id, created_ms, by_request)  SELECT orders.order_number,
             record_correction.at_row AS at_row,
             record_correction.at_ms AS at_ms,
             (record_correction.at_row IS NULL)
            FROM public.orders
           WHERE ((orders.id = record_correction.corrected) AND (orders.order_number IS NOT NULL) AND (record_correction.at_ms IS NOT NULL)) ON CONFLICT(order_number) DO UPDATE SET row_id = record_correction.at_row, created_ms = GREATEST(record_correction.at_ms,
         CASE
             WHEN (record_correction.at_row IS NULL) THEN latest_correction.created_ms
             ELSE NULL::bigint
         END), by_request = excluded.by_request, address = NULL::text, reason = NULL::text, requested_by = NULL::text, applies_until = NULL::timestamp with time zone, row_key = NULL::text;
END;

CREATE FUNCTION public.record_correction_request() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	if new.requested_at is distinct from old.requested_at then
		perform public.record_correction(new.order_id, null, public.time_of_request(new.requested_at, new.superseded_rows));
	end if;
	return null;
end
$$;

CREATE FUNCTION public.record_correction_row() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
	perform public.record_correction(id, (public.row_position(new.row_key))[2], (public.row_position(new.row_key))[1])
	from public.orders
	where id = new.order_id and not public.correction_is_outranked(order_number, new.row_key);
	return null;
end
$$;

-- The operators' actions on the outbox.
CREATE TABLE public.outbox_audit (
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    operator text NOT NULL,
    action text NOT NULL,
    selected text NOT NULL,
    count integer NOT NULL,
    reason text
);

-- One row: how far the shop's outbox was compared with applied_row, and the signs that it lacks reports.
CREATE TABLE public.row_comparison (
    only_row boolean DEFAULT true NOT NULL,
    compared_ms bigint,
    compared_at timestamp with time zone,
    untraced_at timestamp with time zone,
    older_version_at timestamp with time zone,
    changes_kept_since timestamp with time zone,
    CONSTRAINT row_comparison_only_row_check CHECK (only_row)
);

CREATE FUNCTION public.table_has_all_reports(restored_at timestamp with time zone) RETURNS boolean
    LANGUAGE sql STABLE
    RETURN (SELECT (COALESCE((row_comparison.compared_at >= table_has_all_reports.restored_at), false) AND COALESCE((row_comparison.untraced_at < (table_has_all_reports.restored_at - '30 days'::interval)), true) AND COALESCE((row_comparison.older_version_at < table_has_all_reports.restored_at), true) AND (NOT (EXISTS (SELECT FROM public.outbox_audit WHERE ((outbox_audit.action = 'restore'::text) AND (outbox_audit.at = table_has_all_reports.restored_at) AND (outbox_audit.reason IS NOT NULL)))))) FROM public.row_comparison);

CREATE FUNCTION public.time_of_request(requested_at timestamp with time zone, superseded_rows text[]) RETURNS bigint
    LANGUAGE sql STABLE
    RETURN GREATEST(((EXTRACT(epoch FROM requested_at) * (1000)::numeric))::bigint, (SELECT max((public.row_position(key.key))[1]) AS max FROM unnest(time_of_request.superseded_rows) key(key)));

CREATE FUNCTION public.uncompared_restore() RETURNS timestamp with time zone
    LANGUAGE sql STABLE
    RETURN (SELECT min(outbox_audit.at) AS min FROM public.outbox_audit, public.row_comparison WHERE ((outbox_audit.action = 'restore'::text) AND (outbox_audit.at > COALESCE(row_comparison.compared_at, '-infinity'::timestamp with time zone))));

-- The corrections, rejected corrections and erasures in the order of their commits, for notification-service.
CREATE TABLE public.address_change (
    token uuid DEFAULT gen_random_uuid() NOT NULL,
    "position" bigint,
    kind text NOT NULL,
    order_id uuid,
    report_id bigint,
    CONSTRAINT address_change_kind_check CHECK ((kind = ANY (ARRAY['CORRECTION'::text, 'ERASURE'::text, 'REJECTED_CORRECTION'::text])))
);

CREATE SEQUENCE public.address_change_position
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;

ALTER SEQUENCE public.address_change_position OWNED BY public.address_change."position";

-- When an order last had a correction, even one to the same address.
CREATE TABLE public.address_confirmation (
    order_id uuid NOT NULL,
    confirmed_at timestamp with time zone NOT NULL,
    requested_at timestamp with time zone,
    superseded_rows text[] NOT NULL,
    recovered_at timestamp with time zone
);

-- The corrections of an order's email address.
CREATE TABLE public.address_correction (
    id bigint NOT NULL,
    order_id uuid NOT NULL,
    corrected_at timestamp with time zone NOT NULL,
    caller text,
    requested_by text,
    reason text
);

ALTER TABLE public.address_correction ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.address_correction_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

-- The correction rows of the shop's outbox that were applied, so that a repeated row cannot undo a later correction.
CREATE TABLE public.applied_correction (
    order_id uuid NOT NULL,
    row_key text NOT NULL COLLATE pg_catalog."C"
);

-- The files of requests. A row outlives its content, so that its event can be rebuilt.
CREATE TABLE public.attachment (
    event_id uuid NOT NULL,
    "position" integer NOT NULL,
    aggregate_id uuid NOT NULL,
    name text,
    content_type text NOT NULL,
    size integer NOT NULL,
    sha256 text,
    content bytea,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    content_id text,
    bulk boolean DEFAULT false NOT NULL
);
ALTER TABLE ONLY public.attachment ALTER COLUMN content SET STORAGE EXTERNAL;

-- The address to which support last sent a requested email again, and the addresses that the email had before.
CREATE TABLE public.email_redirect (
    email_id uuid NOT NULL,
    recipient text NOT NULL,
    former_emails text[] NOT NULL
);

-- The ids of the orders whose customer was erased, for notification-service.
CREATE TABLE public.erased_order (
    order_id uuid NOT NULL,
    event_ids uuid[] NOT NULL,
    erased_at timestamp with time zone NOT NULL
);

-- One row per event, without its payload. notification-service compares its ledger with this feed.
CREATE TABLE public.event_feed (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    outbox_position bigint NOT NULL,
    occurred_at timestamp with time zone NOT NULL,
    lsn pg_lsn NOT NULL,
    bucket smallint NOT NULL,
    discarded boolean NOT NULL,
    order_id uuid NOT NULL,
    event_type text NOT NULL
);

-- What the feed has deleted, per day, so that a reader can name the period that it has missed.
CREATE TABLE public.event_feed_expired (
    day date NOT NULL,
    last_position bigint NOT NULL,
    first_at timestamp with time zone NOT NULL,
    last_at timestamp with time zone NOT NULL
);

-- Events that have no position in the feed yet. A trigger adds them, and order-service moves them in batches.
CREATE TABLE public.event_feed_intake (
    outbox_position bigint NOT NULL,
    id uuid NOT NULL,
    occurred_at timestamp with time zone NOT NULL,
    lsn pg_lsn NOT NULL,
    bucket smallint NOT NULL,
    discarded boolean DEFAULT false NOT NULL,
    aggregate_id text NOT NULL,
    event_type text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='2000');

-- One row, hashed into event ids, so that two installations with the same order numbers derive different ids.
CREATE TABLE public.event_id_namespace (
    id uuid NOT NULL
);

-- The headers that show whether a lost server can have mailed a row's event, for when the event is rebuilt.
CREATE TABLE public.event_origin (
    event_id uuid NOT NULL,
    headers json NOT NULL,
    stored_at timestamp with time zone DEFAULT now() NOT NULL
);

-- Salted digests of the addresses in expired payloads of failed rows, by which an erasure finds the other rows of an unknown order.
CREATE TABLE public.expired_address (
    row_key text NOT NULL,
    order_number text NOT NULL,
    digest text NOT NULL,
    creates_order boolean NOT NULL,
    erasure_id uuid
);

-- The response to each request with an Idempotency-Key, written in that request's transaction.
CREATE TABLE public.idempotent_answer (
    key text NOT NULL COLLATE pg_catalog."C",
    fingerprint bytea NOT NULL,
    status smallint NOT NULL,
    content_type text,
    location text,
    body bytea NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    meaning bytea
);

-- The revisions, cancellations and reopenings of an order.
CREATE TABLE public.order_change (
    order_id uuid NOT NULL,
    "position" integer NOT NULL,
    type text NOT NULL,
    revision bigint,
    previous_amount bigint NOT NULL,
    total_amount bigint NOT NULL,
    recorded_at timestamp with time zone NOT NULL,
    reported_at timestamp with time zone,
    own_revision bigint
);

-- 64 rows. The lock on one gives a relay the events of that bucket.
CREATE TABLE public.outbox_bucket (
    bucket smallint NOT NULL,
    paused_at timestamp with time zone,
    released bigint DEFAULT 0 NOT NULL,
    released_in xid8,
    CONSTRAINT outbox_bucket_bucket_check CHECK (((bucket >= 0) AND (bucket <= 63)))
);

-- The outbox: events that are committed and not yet published.
CREATE TABLE public.outbox_event (
    tx xid8 DEFAULT pg_current_xact_id() NOT NULL,
    "position" bigint NOT NULL,
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    bucket smallint GENERATED ALWAYS AS (((hashtextextended(aggregate_id, (0)::bigint) & (63)::bigint))::smallint) STORED NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id text NOT NULL,
    event_type text NOT NULL,
    payload json NOT NULL,
    headers json DEFAULT '{}'::json NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone,
    last_error text,
    parked_at timestamp with time zone,
    replayed_at timestamp with time zone,
    CONSTRAINT only_a_refused_event_waits CHECK (((attempts > 0) OR ((due_at IS NULL) AND (parked_at IS NULL)))),
    CONSTRAINT outbox_event_aggregate_id_check CHECK ((aggregate_id <> ''::text)),
    CONSTRAINT outbox_event_event_type_check CHECK ((event_type <> ''::text))
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='2000', autovacuum_vacuum_cost_delay='0', autovacuum_vacuum_insert_scale_factor='0', autovacuum_vacuum_insert_threshold='20000', toast.autovacuum_vacuum_scale_factor='0', toast.autovacuum_vacuum_threshold='2000', toast.autovacuum_vacuum_cost_delay='0');

ALTER TABLE public.outbox_event ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_event_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

-- The operators' requests to publish archived events again.
CREATE TABLE public.outbox_replay (
    id bigint NOT NULL,
    operator text NOT NULL,
    reason text NOT NULL,
    selected text NOT NULL,
    events integer NOT NULL,
    sent integer DEFAULT 0 NOT NULL,
    per_second integer NOT NULL,
    started_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    next_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    finished_at timestamp with time zone,
    cancelled boolean DEFAULT false NOT NULL
);

-- The events that an outbox_replay has yet to return to the outbox.
CREATE TABLE public.outbox_replay_event (
    replay bigint NOT NULL,
    "position" bigint NOT NULL,
    id uuid NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id text NOT NULL,
    event_type text NOT NULL,
    payload json NOT NULL,
    headers json NOT NULL,
    created_at timestamp with time zone NOT NULL
);

ALTER TABLE public.outbox_replay ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_replay_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE VIEW public.pending_index AS
 SELECT name,
    relation,
    format('%I on %I %s'::text, name, relation, content) AS definition
   FROM ( VALUES ('orders_by_address'::text,'orders'::text,'(lower(customer_email collate "C"), created_at)'::text), ('email_request_by_address'::text,'email_request'::text,'(lower(recipient collate "C"), created_at)'::text), ('orders_by_former_address'::text,'orders'::text,'using gin (address_keys(variadic former_emails), address_beginnings(former_emails)) with (fastupdate = off) where former_emails <> ''{}'''::text), ('email_redirect_by_address'::text,'email_redirect'::text,'using gin (address_keys(variadic former_emails || recipient), address_beginnings(former_emails || recipient)) with (fastupdate = off)'::text), ('orders_by_international_address'::text,'orders'::text,'(address_key(customer_email)) where customer_email || lower(customer_email) ~ ''[^ -~]'''::text), ('email_request_by_international_address'::text,'email_request'::text,'(address_key(recipient)) where recipient || lower(recipient) ~ ''[^ -~]'''::text), ('email_request_by_international_concerned'::text,'email_request'::text,'(address_key(concerns)) where concerns || lower(concerns) ~ ''[^ -~]'''::text), ('refund_by_mention'::text,'refund'::text,'using gin (name_endings(reason)) with (fastupdate = off) where reason like ''%@%'''::text), ('address_correction_by_mention'::text,'address_correction'::text,'using gin (name_endings(reason), name_endings(requested_by)) with (fastupdate = off)'::text), ('outbox_audit_by_mention'::text,'outbox_audit'::text,'using gin (name_endings(reason)) with (fastupdate = off)'::text), ('outbox_replay_by_mention'::text,'outbox_replay'::text,'using gin (name_endings(reason)) with (fastupdate = off)'::text)) wanted(name, relation, content)
  WHERE (NOT (EXISTS ( SELECT
           FROM pg_index
          WHERE ((pg_index.indexrelid = (to_regclass(wanted.name))::oid) AND pg_index.indisvalid))));

-- The shop's reports that were rejected, and neither repeated successfully nor dismissed.
CREATE TABLE public.rejected_report (
    id bigint NOT NULL,
    kind text NOT NULL,
    order_id uuid,
    order_number text COLLATE pg_catalog."C",
    reference text COLLATE pg_catalog."C",
    attempts integer DEFAULT 1 NOT NULL,
    first_at timestamp with time zone DEFAULT now() NOT NULL,
    last_at timestamp with time zone DEFAULT now() NOT NULL,
    problem json NOT NULL,
    disputed_address text,
    email_reference text COLLATE pg_catalog."C",
    address_digests bytea[],
    has_other_errors boolean DEFAULT false NOT NULL,
    wrong_recipient boolean GENERATED ALWAYS AS (((kind = 'email'::text) AND (NOT has_other_errors) AND ((problem)::jsonb @> '{"errors": [{"field": "to"}], "status": 400}'::jsonb) AND (jsonb_path_query_array((problem)::jsonb, '$."errors"[*]."field"'::jsonpath) <@ '["to"]'::jsonb))) STORED NOT NULL
);

ALTER TABLE public.rejected_report ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.rejected_report_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

-- The failed rows of the shop's outbox behind a rejected_report.
CREATE TABLE public.rejected_row (
    row_key text NOT NULL COLLATE pg_catalog."C",
    report_id bigint NOT NULL,
    attempts integer DEFAULT 1 NOT NULL
);

-- The erasures that a recovery has repeated. They also cover a lost order that the shop reports again.
CREATE TABLE public.repeated_erasure (
    salt uuid NOT NULL,
    digest text NOT NULL,
    former_only boolean NOT NULL,
    erased_at timestamp with time zone NOT NULL,
    ids uuid[] NOT NULL,
    order_numbers text[] NOT NULL,
    event_ids uuid[] NOT NULL,
    kept_ids uuid[] NOT NULL
);

-- The rows of the shop's outbox that report an event, the outcome of its email, and whether that is still to be written to them.
CREATE TABLE public.row_outcome (
    event_id uuid NOT NULL,
    row_keys text[] DEFAULT '{}'::text[] NOT NULL,
    outcome text,
    due boolean DEFAULT false NOT NULL,
    changed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    attention text,
    attention_due boolean DEFAULT false NOT NULL
);

-- The accepted rows of the shop's outbox that still hold a secret.
CREATE TABLE public.secret_row (
    row_key text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);

-- The requested corrections and erasures that have yet to become rows of the shop's outbox, or to be repeated from them.
CREATE TABLE public.shop_change (
    id text DEFAULT gen_random_uuid() NOT NULL,
    "position" bigint NOT NULL,
    lost boolean DEFAULT false NOT NULL,
    type text,
    payload text,
    order_number text,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

ALTER TABLE public.shop_change ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.shop_change_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

-- The erasures that have yet to reach the shop's outbox, each with a digest of its address.
CREATE TABLE public.shop_erasure (
    id uuid NOT NULL,
    digest text NOT NULL,
    former_only boolean NOT NULL,
    requested_at timestamp with time zone DEFAULT now() NOT NULL,
    address_ids uuid[]
);

ALTER TABLE ONLY public.address_change
    ADD CONSTRAINT address_change_pkey PRIMARY KEY (token);

ALTER TABLE ONLY public.address_change
    ADD CONSTRAINT address_change_position_key UNIQUE ("position");

ALTER TABLE ONLY public.address_confirmation
    ADD CONSTRAINT address_confirmation_pkey PRIMARY KEY (order_id);

ALTER TABLE ONLY public.address_correction
    ADD CONSTRAINT address_correction_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.applied_correction
    ADD CONSTRAINT applied_correction_pkey PRIMARY KEY (order_id, row_key);

ALTER TABLE ONLY public.applied_row
    ADD CONSTRAINT applied_row_pkey PRIMARY KEY (row_key);

ALTER TABLE ONLY public.attachment
    ADD CONSTRAINT attachment_pkey PRIMARY KEY (event_id, "position");

ALTER TABLE ONLY public.email_redirect
    ADD CONSTRAINT email_redirect_pkey PRIMARY KEY (email_id);

ALTER TABLE ONLY public.email_request
    ADD CONSTRAINT email_request_event_id_key UNIQUE (event_id);

ALTER TABLE ONLY public.email_request
    ADD CONSTRAINT email_request_once UNIQUE (key, kind);

ALTER TABLE ONLY public.email_request
    ADD CONSTRAINT email_request_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.erased_order
    ADD CONSTRAINT erased_order_pkey PRIMARY KEY (order_id);

ALTER TABLE ONLY public.event_feed_expired
    ADD CONSTRAINT event_feed_expired_pkey PRIMARY KEY (day);

ALTER TABLE ONLY public.event_feed
    ADD CONSTRAINT event_feed_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.event_feed
    ADD CONSTRAINT event_feed_position_key UNIQUE ("position");

ALTER TABLE ONLY public.event_id_namespace
    ADD CONSTRAINT event_id_namespace_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.event_origin
    ADD CONSTRAINT event_origin_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.expired_address
    ADD CONSTRAINT expired_address_pkey PRIMARY KEY (row_key, digest);

ALTER TABLE ONLY public.idempotent_answer
    ADD CONSTRAINT idempotent_answer_pkey PRIMARY KEY (key);

ALTER TABLE ONLY public.latest_correction
    ADD CONSTRAINT latest_correction_pkey PRIMARY KEY (order_number);

ALTER TABLE ONLY public.milestone
    ADD CONSTRAINT milestone_once_per_order UNIQUE (order_id, reference);

ALTER TABLE ONLY public.milestone
    ADD CONSTRAINT milestone_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.order_change
    ADD CONSTRAINT order_change_pkey PRIMARY KEY (order_id, "position");

ALTER TABLE ONLY public.orders
    ADD CONSTRAINT orders_pkey PRIMARY KEY (id);

ALTER TABLE public.orders
    ADD CONSTRAINT orders_refunds_not_negative CHECK ((refunded_amount >= 0)) NOT VALID;

ALTER TABLE public.orders
    ADD CONSTRAINT orders_total_in_range CHECK (((total_amount >= 0) AND (total_amount <= '9007199254740991'::bigint))) NOT VALID;

ALTER TABLE ONLY public.outbox_bucket
    ADD CONSTRAINT outbox_bucket_pkey PRIMARY KEY (bucket);

ALTER TABLE ONLY public.outbox_event
    ADD CONSTRAINT outbox_event_pkey PRIMARY KEY (bucket, "position");

ALTER TABLE ONLY public.outbox_replay_event
    ADD CONSTRAINT outbox_replay_event_pkey PRIMARY KEY (replay, "position");

ALTER TABLE ONLY public.outbox_replay
    ADD CONSTRAINT outbox_replay_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.paid_cancellation
    ADD CONSTRAINT paid_cancellation_order_id_key UNIQUE (order_id);

ALTER TABLE ONLY public.paid_cancellation
    ADD CONSTRAINT paid_cancellation_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.refund
    ADD CONSTRAINT refund_once_per_reference UNIQUE (order_id, reference);

ALTER TABLE ONLY public.refund
    ADD CONSTRAINT refund_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.rejected_report
    ADD CONSTRAINT rejected_report_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.rejected_row
    ADD CONSTRAINT rejected_row_pkey PRIMARY KEY (row_key, report_id);

ALTER TABLE ONLY public.repeated_erasure
    ADD CONSTRAINT repeated_erasure_pkey PRIMARY KEY (salt);

ALTER TABLE ONLY public.row_comparison
    ADD CONSTRAINT row_comparison_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.row_outcome
    ADD CONSTRAINT row_outcome_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.secret_row
    ADD CONSTRAINT secret_row_pkey PRIMARY KEY (row_key);

ALTER TABLE ONLY public.shipment
    ADD CONSTRAINT shipment_once_per_reference UNIQUE (order_id, reference);

ALTER TABLE ONLY public.shipment
    ADD CONSTRAINT shipment_pkey PRIMARY KEY (event_id);

ALTER TABLE ONLY public.shop_change
    ADD CONSTRAINT shop_change_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.shop_erasure
    ADD CONSTRAINT shop_erasure_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.tracking_update
    ADD CONSTRAINT tracking_update_order_id_reference_key UNIQUE (order_id, reference);

ALTER TABLE ONLY public.tracking_update
    ADD CONSTRAINT tracking_update_pkey PRIMARY KEY (event_id);

CREATE INDEX address_confirmation_recovered ON public.address_confirmation USING btree (recovered_at) WHERE (recovered_at IS NOT NULL);

CREATE INDEX address_confirmation_time ON public.address_confirmation USING btree (confirmed_at);

CREATE INDEX address_correction_by_mention ON public.address_correction USING gin (public.name_endings(reason), public.name_endings(requested_by)) WITH (fastupdate=off);

CREATE INDEX address_correction_by_time ON public.address_correction USING btree (corrected_at);

CREATE INDEX address_correction_of_order ON public.address_correction USING btree (order_id);

CREATE INDEX applied_row_by_age ON public.applied_row USING btree (done_ms);

CREATE INDEX attachment_by_age ON public.attachment USING btree (created_at) WHERE (content IS NOT NULL);

CREATE INDEX attachment_by_aggregate ON public.attachment USING btree (aggregate_id);

CREATE INDEX email_redirect_by_address ON public.email_redirect USING gin (public.address_keys(VARIADIC (former_emails || recipient)), public.address_beginnings((former_emails || recipient))) WITH (fastupdate=off);

CREATE INDEX email_request_by_address ON public.email_request USING btree (lower((recipient COLLATE "C")), created_at);

CREATE INDEX email_request_by_international_address ON public.email_request USING btree (public.address_key(recipient)) WHERE ((recipient || lower(recipient)) ~ '[^ -~]'::text);

CREATE INDEX email_request_by_international_concerned ON public.email_request USING btree (public.address_key(concerns)) WHERE ((concerns || lower(concerns)) ~ '[^ -~]'::text);

CREATE INDEX email_request_by_reference ON public.email_request USING btree (reference) WHERE (reference IS NOT NULL);

CREATE INDEX email_request_by_search_reference ON public.email_request USING btree (lower(ltrim(reference, '# '::text))) WHERE (reference IS NOT NULL);

CREATE INDEX email_request_by_search_text ON public.email_request USING btree (lower(ltrim(key, '# '::text)));

CREATE INDEX email_request_of_concerned ON public.email_request USING btree (lower(concerns)) WHERE (concerns IS NOT NULL);

CREATE INDEX email_request_of_order ON public.email_request USING btree (order_id) WHERE (order_id IS NOT NULL);

CREATE INDEX email_request_of_recipient ON public.email_request USING btree (lower(recipient));

CREATE INDEX email_request_with_data ON public.email_request USING btree (created_at) WHERE (data IS NOT NULL);

CREATE INDEX email_request_with_international_address ON public.email_request USING btree (id) WHERE ((recipient || lower(recipient)) ~ '[^ -~]'::text);

CREATE INDEX email_request_with_international_concerned ON public.email_request USING btree (id) WHERE ((concerns || lower(concerns)) ~ '[^ -~]'::text);

CREATE INDEX email_request_with_secret ON public.email_request USING btree (expires_at) WHERE (secret_data IS NOT NULL);

CREATE INDEX email_request_with_secret_message ON public.email_request USING btree (expires_at) WHERE (secret AND message);

CREATE INDEX erased_order_by_time ON public.erased_order USING btree (erased_at);

CREATE INDEX event_feed_discarded ON public.event_feed USING btree (order_id) WHERE discarded;

CREATE INDEX event_feed_intake_in_order ON public.event_feed_intake USING btree (outbox_position);

CREATE INDEX event_origin_by_age ON public.event_origin USING btree (stored_at);

CREATE INDEX idempotent_answer_expired ON public.idempotent_answer USING btree (expires_at);

CREATE INDEX latest_correction_of_row ON public.latest_correction USING btree (row_key) WHERE (row_key IS NOT NULL);

CREATE INDEX orders_by_address ON public.orders USING btree (lower((customer_email COLLATE "C")), created_at);

CREATE INDEX orders_by_former_address ON public.orders USING gin (public.address_keys(VARIADIC former_emails), public.address_beginnings(former_emails)) WITH (fastupdate=off) WHERE (former_emails <> '{}'::text[]);

CREATE INDEX orders_by_international_address ON public.orders USING btree (public.address_key(customer_email)) WHERE ((customer_email || lower(customer_email)) ~ '[^ -~]'::text);

CREATE UNIQUE INDEX orders_by_number ON public.orders USING btree (order_number) WHERE (order_number IS NOT NULL);

CREATE INDEX orders_by_search_text ON public.orders USING btree (lower(ltrim(order_number, '# '::text)));

CREATE INDEX orders_by_status ON public.orders USING btree (status, id);

CREATE INDEX orders_of_customer ON public.orders USING btree (lower(customer_email), id);

CREATE INDEX orders_with_former_emails ON public.orders USING btree (id) WHERE (former_emails IS NOT NULL);

CREATE INDEX orders_with_international_address ON public.orders USING btree (id) WHERE ((customer_email || lower(customer_email)) ~ '[^ -~]'::text);

CREATE INDEX outbox_audit_by_mention ON public.outbox_audit USING gin (public.name_endings(reason)) WITH (fastupdate=off);

CREATE INDEX outbox_event_refused ON public.outbox_event USING btree (bucket, aggregate_id, "position") WHERE (attempts > 0);

CREATE INDEX outbox_event_retried ON public.outbox_event USING btree (((bucket + 0)), due_at) WHERE ((due_at IS NOT NULL) AND (parked_at IS NULL));

CREATE INDEX outbox_replay_by_mention ON public.outbox_replay USING gin (public.name_endings(reason)) WITH (fastupdate=off);

CREATE INDEX refund_by_mention ON public.refund USING gin (public.name_endings(reason)) WITH (fastupdate=off) WHERE (reason ~~ '%@%'::text);

CREATE UNIQUE INDEX rejected_report_once ON public.rejected_report USING btree (COALESCE(order_number, (order_id)::text), kind, reference) NULLS NOT DISTINCT;

CREATE INDEX rejected_row_of_report ON public.rejected_row USING btree (report_id);

CREATE INDEX row_outcome_attention_due ON public.row_outcome USING btree (changed_at) WHERE attention_due;

CREATE INDEX row_outcome_by_age ON public.row_outcome USING btree (due, changed_at);

CREATE INDEX shipment_by_search_text ON public.shipment USING btree (lower((translate(tracking_number, '# '::text, ''::text) COLLATE "C")));

CREATE INDEX tracking_update_by_search_text ON public.tracking_update USING btree (lower((translate(tracking_number, '# '::text, ''::text) COLLATE "C")));

CREATE STATISTICS public.email_request_international_address ON (recipient || lower(recipient)) FROM public.email_request;

CREATE STATISTICS public.orders_international_address ON (customer_email || lower(customer_email)) FROM public.orders;

CREATE CONSTRAINT TRIGGER assign_position AFTER INSERT ON public.address_change DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.assign_position();

CREATE TRIGGER attachments_erased AFTER INSERT ON public.erased_order FOR EACH ROW EXECUTE FUNCTION public.erase_attachments_of_order();

CREATE TRIGGER declare_shop_restore AFTER UPDATE OF untraced_at ON public.row_comparison FOR EACH ROW WHEN (((current_setting('application_name'::text) = 'psql'::text) AND (new.untraced_at = now()))) EXECUTE FUNCTION public.declare_shop_restore_by_update();

CREATE TRIGGER emails_erased AFTER INSERT ON public.erased_order FOR EACH ROW EXECUTE FUNCTION public.erase_emails_of_order();

CREATE TRIGGER feed_entries_deleted AFTER DELETE ON public.event_feed REFERENCING OLD TABLE AS deleted FOR EACH STATEMENT EXECUTE FUNCTION public.event_feed_expire();

CREATE CONSTRAINT TRIGGER log_address_change AFTER INSERT OR UPDATE ON public.address_confirmation DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.log_address_change('CORRECTION');

CREATE CONSTRAINT TRIGGER log_address_change AFTER INSERT ON public.erased_order DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION public.log_address_change('ERASURE');

CREATE CONSTRAINT TRIGGER log_address_change AFTER INSERT ON public.rejected_report DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((new.kind = 'correction'::text)) EXECUTE FUNCTION public.log_address_change('REJECTED_CORRECTION');

CREATE CONSTRAINT TRIGGER order_erased AFTER UPDATE OF customer_email ON public.orders DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (((new.customer_email = 'erased@kabar.invalid'::text) AND (old.customer_email <> new.customer_email))) EXECUTE FUNCTION public.list_erased_order();

CREATE TRIGGER order_event_appended AFTER INSERT ON public.outbox_event FOR EACH ROW EXECUTE FUNCTION public.event_feed_add();

CREATE TRIGGER order_event_discarded AFTER DELETE ON public.outbox_event FOR EACH ROW WHEN (((old.parked_at IS NOT NULL) AND (old.replayed_at IS NULL))) EXECUTE FUNCTION public.event_feed_discard();

CREATE CONSTRAINT TRIGGER order_placed_erased AFTER INSERT ON public.orders DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((new.customer_email = 'erased@kabar.invalid'::text)) EXECUTE FUNCTION public.list_erased_order();

CREATE TRIGGER record_correction AFTER INSERT OR UPDATE ON public.address_confirmation FOR EACH ROW EXECUTE FUNCTION public.record_correction_request();

CREATE TRIGGER record_correction AFTER INSERT ON public.applied_correction FOR EACH ROW EXECUTE FUNCTION public.record_correction_row();

CREATE TRIGGER redirect_erased AFTER UPDATE OF recipient ON public.email_request FOR EACH ROW WHEN (((new.recipient IS NULL) OR (new.recipient = 'erased@kabar.invalid'::text))) EXECUTE FUNCTION public.erase_email_redirect();

CREATE TRIGGER refused_event_goes_on AFTER UPDATE OF attempts, parked_at ON public.outbox_event FOR EACH ROW WHEN (((old.attempts > 0) AND ((new.attempts = 0) OR ((old.parked_at IS NOT NULL) AND (new.parked_at IS NULL))))) EXECUTE FUNCTION public.outbox_release();

CREATE TRIGGER refused_event_leaves AFTER DELETE ON public.outbox_event FOR EACH ROW WHEN ((old.attempts > 0)) EXECUTE FUNCTION public.outbox_release();

CREATE TRIGGER secret_erased BEFORE UPDATE OF recipient ON public.email_request FOR EACH ROW WHEN ((new.recipient = 'erased@kabar.invalid'::text)) EXECUTE FUNCTION public.erase_secret();

ALTER TABLE ONLY public.address_confirmation
    ADD CONSTRAINT address_confirmation_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.address_correction
    ADD CONSTRAINT address_correction_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.applied_correction
    ADD CONSTRAINT applied_correction_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.email_redirect
    ADD CONSTRAINT email_redirect_email_id_fkey FOREIGN KEY (email_id) REFERENCES public.email_request(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.email_request
    ADD CONSTRAINT email_request_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.expired_address
    ADD CONSTRAINT expired_address_erasure_id_fkey FOREIGN KEY (erasure_id) REFERENCES public.shop_erasure(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.milestone
    ADD CONSTRAINT milestone_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.order_change
    ADD CONSTRAINT order_change_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.outbox_replay_event
    ADD CONSTRAINT outbox_replay_event_replay_fkey FOREIGN KEY (replay) REFERENCES public.outbox_replay(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.paid_cancellation
    ADD CONSTRAINT paid_cancellation_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.refund
    ADD CONSTRAINT refund_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rejected_row
    ADD CONSTRAINT rejected_row_report_id_fkey FOREIGN KEY (report_id) REFERENCES public.rejected_report(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.shipment
    ADD CONSTRAINT shipment_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.tracking_update
    ADD CONSTRAINT tracking_update_order_id_fkey FOREIGN KEY (order_id) REFERENCES public.orders(id) ON DELETE CASCADE;
