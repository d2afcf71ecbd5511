-- The schema that this service's migrations create, for reading; without privileges and the archive's partitions.
-- Each table is followed by its constraints, indexes and triggers. The comment above a trigger's function explains both.
-- Upper case is from pg_dump 18. Lower case is a migration's own text, which leaves the dump unchanged when it runs again.
-- Edit only the headings, the order of the objects, and the comments above them. This command generates the rest:
-- ./mvnw verify -pl :service-support -am -Dit.test=SchemaFilesIT -Dfailsafe.failIfNoSpecifiedTests=false -Dkabar.regenerate=true


-- === The triggers of a payment =======================================================================================
-- A payment is one transaction. It inserts or updates a row of orders, and inserts its event into outbox_event.
-- Every payment fires:
--   * assign_bucket on outbox_event (outbox_assign_bucket) hashes the order's id into one of 64 buckets. A relay locks a
--     whole bucket, which keeps an order's events in sequence.
--   * order_event_appended on outbox_event (event_feed_add) adds the event to the feed, so that notification-service
--     can detect an event that never reaches it.
-- A relay then publishes the event and moves it to outbox_archive, which ordinarily fires nothing. The other triggers
-- on this path have conditions:
--   * If Kafka had rejected the event, refused_event_leaves and refused_event_goes_on (outbox_release) let the order's
--     later events follow. If an operator discards it, order_event_discarded (event_feed_discard) records that in the
--     feed.
--   * If the payment creates an order whose correction arrived first, it applies that correction. This fires
--     record_correction (record_correction_row, record_correction_request), log_address_change and assign_position,
--     which record the correction and list it for notification-service.
--   * If the payment creates a lost order of an erased customer again, order_placed_erased (list_erased_order) adds it
--     to erased_order, so that its emails stay unsent. That table's triggers then fire as for any erasure.
-- The other trigger on orders, order_erased, fires only in an erasure.
-- notification-service/schema.sql continues with the payment's email.


-- === Reports =========================================================================================================
-- A report is a shop's request, or a row of the shop's outbox, which is the table kabar_outbox in the shop's own
-- database. A row_key identifies such a row as ID@CREATED_MS: its id and its creation time in epoch milliseconds.

-- Each order with its customer, amounts and status. An expired order has the address expired@kabar.invalid, and the
-- digests of its addresses in expired_emails. A correction moves those to former_emails, and leaves data_expired_at.
CREATE TABLE orders (
    id uuid NOT NULL,
    version integer NOT NULL,
    customer_email text NOT NULL,
    total_amount bigint NOT NULL,
    currency text NOT NULL,
    status text NOT NULL,
    created_at timestamptz NOT NULL,
    paid_at timestamptz,
    customer_locale text,
    customer_name text,
    order_number text COLLATE "C",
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
    last_event_at timestamptz,
    adjustments json,
    rounding_amount bigint,
    payment_recorded_at timestamptz,
    payment_silent boolean DEFAULT false NOT NULL,
    confirmation_event_id uuid,
    former_emails text[],
    brand text,
    pay_later_revision bigint,
    placed_by_row bigint,
    expired_emails text[],
    data_expired_at timestamptz,
    CONSTRAINT orders_currency_check CHECK ((currency ~ '^[A-Z]{3}$')),
    CONSTRAINT orders_customer_email_check
        CHECK (((octet_length(customer_email) >= 3) AND (octet_length(customer_email) <= 254))),
    CONSTRAINT orders_paid_at_its_time CHECK (((status = 'PAID') = (paid_at IS NOT NULL))),
    CONSTRAINT orders_status_check CHECK ((status = ANY (ARRAY['PENDING', 'PAID', 'CANCELLED'])))
);
ALTER TABLE orders ADD CONSTRAINT orders_pkey PRIMARY KEY (id);
ALTER TABLE orders ADD CONSTRAINT orders_refunds_not_negative CHECK ((refunded_amount >= 0)) NOT VALID;
ALTER TABLE orders ADD CONSTRAINT orders_total_in_range
    CHECK (((total_amount >= 0) AND (total_amount <= '9007199254740991'::bigint))) NOT VALID;
CREATE INDEX orders_by_address ON orders (lower((customer_email COLLATE "C")), created_at);
CREATE INDEX orders_by_former_address ON orders
    USING gin (address_keys(VARIADIC former_emails), address_beginnings(former_emails)) WITH (fastupdate=off)
    WHERE (former_emails <> '{}'::text[]);
CREATE INDEX orders_by_international_address ON orders (address_key(customer_email))
    WHERE ((customer_email || lower(customer_email)) ~ '[^ -~]');
CREATE UNIQUE INDEX orders_by_number ON orders (order_number) WHERE (order_number IS NOT NULL);
CREATE INDEX orders_by_search_text ON orders (lower(ltrim(order_number, '# ')));
CREATE INDEX orders_by_status ON orders (status, id);
CREATE INDEX orders_of_customer ON orders (lower(customer_email), id);
CREATE INDEX orders_with_former_emails ON orders (id) WHERE (former_emails IS NOT NULL);
CREATE INDEX orders_with_international_address ON orders (id)
    WHERE ((customer_email || lower(customer_email)) ~ '[^ -~]');
CREATE INDEX orders_with_personal_data ON orders (created_at, id)
    WHERE (customer_email <> ALL (ARRAY['erased@kabar.invalid', 'expired@kabar.invalid']));
CREATE STATISTICS orders_international_address ON (customer_email || lower(customer_email)) FROM orders;
CREATE CONSTRAINT TRIGGER order_erased AFTER UPDATE OF customer_email ON orders DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (((new.customer_email = 'erased@kabar.invalid') AND (old.customer_email <> new.customer_email)))
    EXECUTE FUNCTION list_erased_order();
CREATE CONSTRAINT TRIGGER order_placed_erased AFTER INSERT ON orders DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
    WHEN ((new.customer_email = 'erased@kabar.invalid')) EXECUTE FUNCTION list_erased_order();

-- The revisions, cancellations and reopenings of an order.
CREATE TABLE order_change (
    order_id uuid NOT NULL,
    "position" integer NOT NULL,
    type text NOT NULL,
    revision bigint,
    previous_amount bigint NOT NULL,
    total_amount bigint NOT NULL,
    recorded_at timestamptz NOT NULL,
    reported_at timestamptz,
    own_revision bigint
);
ALTER TABLE order_change ADD CONSTRAINT order_change_pkey PRIMARY KEY (order_id, "position");
ALTER TABLE order_change ADD CONSTRAINT order_change_order_id_fkey FOREIGN KEY (order_id)
    REFERENCES orders(id) ON DELETE CASCADE;

-- The confirmation, payment and cancellation of an order, unless its own row holds them.
CREATE TABLE milestone (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    reference text NOT NULL COLLATE "C",
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamptz,
    created_at timestamptz NOT NULL,
    reported_at timestamptz
);
ALTER TABLE milestone ADD CONSTRAINT milestone_once_per_order UNIQUE (order_id, reference);
ALTER TABLE milestone ADD CONSTRAINT milestone_pkey PRIMARY KEY (event_id);
ALTER TABLE milestone ADD CONSTRAINT milestone_order_id_fkey FOREIGN KEY (order_id)
    REFERENCES orders(id) ON DELETE CASCADE;

-- The event of an order that was cancelled after its payment.
CREATE TABLE paid_cancellation (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    reference text NOT NULL COLLATE "C",
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamptz,
    created_at timestamptz NOT NULL,
    cancelled_at timestamptz,
    refundable_amount bigint
);
ALTER TABLE paid_cancellation ADD CONSTRAINT paid_cancellation_order_id_key UNIQUE (order_id);
ALTER TABLE paid_cancellation ADD CONSTRAINT paid_cancellation_pkey PRIMARY KEY (event_id);
ALTER TABLE paid_cancellation ADD CONSTRAINT paid_cancellation_order_id_fkey FOREIGN KEY (order_id)
    REFERENCES orders(id) ON DELETE CASCADE;

-- The refunds of an order.
CREATE TABLE refund (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    reference text NOT NULL COLLATE "C",
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamptz,
    created_at timestamptz NOT NULL,
    amount bigint NOT NULL,
    refunded_amount bigint NOT NULL,
    reason text,
    refunded_at timestamptz,
    details json,
    revised_amount bigint,
    CONSTRAINT refund_amount_check CHECK ((amount > 0))
);
ALTER TABLE refund ADD CONSTRAINT refund_once_per_reference UNIQUE (order_id, reference);
ALTER TABLE refund ADD CONSTRAINT refund_pkey PRIMARY KEY (event_id);
CREATE INDEX refund_by_mention ON refund USING gin (name_endings(reason)) WITH (fastupdate=off) WHERE (reason ~~ '%@%');
ALTER TABLE refund ADD CONSTRAINT refund_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders(id) ON DELETE CASCADE;

-- The shipments of an order. tracking_removed means that an erasure or an expiry has removed its tracking number or URL.
CREATE TABLE shipment (
    event_id uuid NOT NULL,
    order_id uuid NOT NULL,
    reference text NOT NULL COLLATE "C",
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamptz,
    created_at timestamptz NOT NULL,
    carrier text,
    tracking_number text,
    tracking_url text,
    shipped_at timestamptz,
    details json,
    tracking_removed boolean DEFAULT false NOT NULL
);
ALTER TABLE shipment ADD CONSTRAINT shipment_once_per_reference UNIQUE (order_id, reference);
ALTER TABLE shipment ADD CONSTRAINT shipment_pkey PRIMARY KEY (event_id);
CREATE INDEX shipment_by_search_text ON shipment (lower((translate(tracking_number, '# ', '') COLLATE "C")));
ALTER TABLE shipment ADD CONSTRAINT shipment_order_id_fkey FOREIGN KEY (order_id)
    REFERENCES orders(id) ON DELETE CASCADE;

-- The tracking details that were added to a shipment later; at most one row per shipment.
CREATE TABLE tracking_update (
    event_id uuid CONSTRAINT shipment_event_id_not_null NOT NULL,
    order_id uuid CONSTRAINT shipment_order_id_not_null NOT NULL,
    reference text CONSTRAINT shipment_reference_not_null NOT NULL COLLATE "C",
    sequence integer CONSTRAINT shipment_sequence_not_null NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamptz,
    created_at timestamptz CONSTRAINT shipment_created_at_not_null NOT NULL,
    carrier text,
    tracking_number text,
    tracking_url text,
    shipped_at timestamptz,
    details json
);
ALTER TABLE tracking_update ADD CONSTRAINT tracking_update_order_id_reference_key UNIQUE (order_id, reference);
ALTER TABLE tracking_update ADD CONSTRAINT tracking_update_pkey PRIMARY KEY (event_id);
CREATE INDEX tracking_update_by_search_text ON tracking_update (lower((translate(tracking_number, '# ',
    '') COLLATE "C")));
ALTER TABLE tracking_update ADD CONSTRAINT tracking_update_order_id_fkey FOREIGN KEY (order_id)
    REFERENCES orders(id) ON DELETE CASCADE;

-- Requested emails. A row stays permanently, because its kind and key make the request idempotent.
CREATE TABLE email_request (
    id uuid NOT NULL,
    event_id uuid NOT NULL,
    kind text NOT NULL COLLATE "C",
    key text NOT NULL COLLATE "C",
    order_id uuid,
    recipient text,
    locale text,
    data json,
    data_expired boolean DEFAULT false NOT NULL,
    order_paid boolean NOT NULL,
    sequence integer NOT NULL,
    previous_event_id uuid,
    previous_event_at timestamptz,
    created_at timestamptz NOT NULL,
    expires_at timestamptz,
    secret boolean DEFAULT false NOT NULL,
    secret_data json,
    brand text,
    message boolean DEFAULT false NOT NULL,
    private boolean DEFAULT false NOT NULL,
    reference text COLLATE "C",
    concerns text,
    cc_or_bcc boolean DEFAULT false NOT NULL,
    data_expired_at timestamptz,
    CONSTRAINT email_request_has_recipient CHECK (((order_id IS NOT NULL) OR (recipient IS NOT NULL)))
);
ALTER TABLE email_request ADD CONSTRAINT email_request_event_id_key UNIQUE (event_id);
ALTER TABLE email_request ADD CONSTRAINT email_request_once UNIQUE (key, kind);
ALTER TABLE email_request ADD CONSTRAINT email_request_pkey PRIMARY KEY (id);
CREATE INDEX email_request_by_address ON email_request (lower((recipient COLLATE "C")), created_at);
CREATE INDEX email_request_by_international_address ON email_request (address_key(recipient))
    WHERE ((recipient || lower(recipient)) ~ '[^ -~]');
CREATE INDEX email_request_by_international_concerned ON email_request (address_key(concerns))
    WHERE ((concerns || lower(concerns)) ~ '[^ -~]');
CREATE INDEX email_request_by_reference ON email_request (reference) WHERE (reference IS NOT NULL);
CREATE INDEX email_request_by_search_reference ON email_request (lower(ltrim(reference, '# ')))
    WHERE (reference IS NOT NULL);
CREATE INDEX email_request_by_search_text ON email_request (lower(ltrim(key, '# ')));
CREATE INDEX email_request_of_concerned ON email_request (lower(concerns)) WHERE (concerns IS NOT NULL);
CREATE INDEX email_request_of_order ON email_request (order_id) WHERE (order_id IS NOT NULL);
CREATE INDEX email_request_of_order_by_time ON email_request (created_at, id) WHERE (order_id IS NOT NULL);
CREATE INDEX email_request_of_recipient ON email_request (lower(recipient));
CREATE INDEX email_request_with_data ON email_request (created_at) WHERE (data IS NOT NULL);
CREATE INDEX email_request_with_international_address ON email_request (id)
    WHERE ((recipient || lower(recipient)) ~ '[^ -~]');
CREATE INDEX email_request_with_international_concerned ON email_request (id)
    WHERE ((concerns || lower(concerns)) ~ '[^ -~]');
CREATE INDEX email_request_with_personal_data ON email_request (created_at, id)
    WHERE (recipient <> ALL (ARRAY['erased@kabar.invalid', 'expired@kabar.invalid']));
CREATE INDEX email_request_with_secret ON email_request (expires_at) WHERE (secret_data IS NOT NULL);
CREATE INDEX email_request_with_secret_message ON email_request (expires_at) WHERE (secret AND message);
CREATE STATISTICS email_request_international_address ON (recipient || lower(recipient)) FROM email_request;
ALTER TABLE email_request ADD CONSTRAINT email_request_order_id_fkey FOREIGN KEY (order_id)
    REFERENCES orders(id) ON DELETE CASCADE;
CREATE TRIGGER redirect_erased AFTER UPDATE OF recipient ON email_request FOR EACH ROW
    WHEN (((new.recipient IS NULL) OR (new.recipient = 'erased@kabar.invalid')))
    EXECUTE FUNCTION erase_email_redirect();
CREATE TRIGGER secret_erased BEFORE UPDATE OF recipient ON email_request FOR EACH ROW
    WHEN ((new.recipient = 'erased@kabar.invalid')) EXECUTE FUNCTION erase_secret();

-- Serializes the transactions that may create a requested email with this kind and key. Returns the installation's
-- event_id_namespace, and whether the email exists. Relying on the unique constraint would abort a transaction that may
-- still have to store its response.
create function lock_email_key(its_kind text, its_key text, out namespace uuid, out taken boolean) language plpgsql as $$
begin
    perform pg_advisory_xact_lock(hashtextextended('email ' || its_kind || ' ' || its_key, 0));
    select id, exists (select from email_request where kind = its_kind and key = its_key)
    into namespace, taken
    from event_id_namespace;
end $$;

-- The files of requests, and the content of messages that the shop has written. A row outlives its content, so that its
-- event can be rebuilt.
CREATE TABLE attachment (
    event_id uuid NOT NULL,
    "position" integer NOT NULL,
    aggregate_id uuid NOT NULL,
    name text,
    content_type text NOT NULL,
    size integer NOT NULL,
    sha256 text,
    content bytea,
    created_at timestamptz DEFAULT now() NOT NULL,
    content_id text,
    bulk boolean DEFAULT false NOT NULL
);
ALTER TABLE attachment ALTER COLUMN content SET STORAGE EXTERNAL;
ALTER TABLE attachment ADD CONSTRAINT attachment_pkey PRIMARY KEY (event_id, "position");
CREATE INDEX attachment_by_age ON attachment (created_at) WHERE (content IS NOT NULL);
CREATE INDEX attachment_by_aggregate ON attachment (aggregate_id);


-- === Publishing and sending ==========================================================================================
-- outbox-relay publishes the outbox to Kafka. Its role may use only this section's objects, and cannot insert an event.

-- The outbox: events that are committed and not yet published. An aggregate is an order or a standalone email, and its
-- events are published by position. attempts counts Kafka's rejections of this event, and a parked event waits for an
-- operator. Its triggers execute outbox_assign_bucket, event_feed_add, event_feed_discard and outbox_release.
CREATE TABLE outbox_event (
    tx xid8 DEFAULT pg_current_xact_id() NOT NULL,
    "position" bigint NOT NULL,
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    bucket smallint NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id text NOT NULL,
    event_type text NOT NULL,
    payload json NOT NULL,
    headers json DEFAULT '{}'::json NOT NULL,
    created_at timestamptz DEFAULT clock_timestamp() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamptz,
    last_error text,
    parked_at timestamptz,
    replayed_at timestamptz,
    CONSTRAINT only_a_refused_event_waits CHECK (((attempts > 0) OR ((due_at IS NULL) AND (parked_at IS NULL)))),
    CONSTRAINT outbox_event_aggregate_id_check CHECK ((aggregate_id <> '')),
    CONSTRAINT outbox_event_event_type_check CHECK ((event_type <> ''))
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='2000', autovacuum_vacuum_cost_delay='0',
    autovacuum_vacuum_insert_scale_factor='0', autovacuum_vacuum_insert_threshold='20000',
    toast.autovacuum_vacuum_scale_factor='0', toast.autovacuum_vacuum_threshold='2000',
    toast.autovacuum_vacuum_cost_delay='0');
ALTER TABLE outbox_event ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE outbox_event ADD CONSTRAINT outbox_event_pkey PRIMARY KEY (bucket, "position");
CREATE INDEX outbox_event_refused ON outbox_event (bucket, aggregate_id, "position") WHERE (attempts > 0);
CREATE INDEX outbox_event_retried ON outbox_event (((bucket + 0)), due_at)
    WHERE ((due_at IS NOT NULL) AND (parked_at IS NULL));
ALTER TABLE outbox_event ENABLE ALWAYS TRIGGER assign_bucket;
CREATE TRIGGER assign_bucket BEFORE INSERT OR UPDATE OF aggregate_id, bucket ON outbox_event FOR EACH ROW
    EXECUTE FUNCTION outbox_assign_bucket();
CREATE TRIGGER order_event_appended AFTER INSERT ON outbox_event FOR EACH ROW EXECUTE FUNCTION event_feed_add();
CREATE TRIGGER order_event_discarded AFTER DELETE ON outbox_event FOR EACH ROW
    WHEN (((old.parked_at IS NOT NULL) AND (old.replayed_at IS NULL))) EXECUTE FUNCTION event_feed_discard();
CREATE TRIGGER refused_event_goes_on AFTER UPDATE OF attempts, parked_at ON outbox_event FOR EACH ROW
    WHEN (((old.attempts > 0) AND ((new.attempts = 0) OR ((old.parked_at IS NOT NULL) AND (new.parked_at IS NULL)))))
    EXECUTE FUNCTION outbox_release();
CREATE TRIGGER refused_event_leaves AFTER DELETE ON outbox_event FOR EACH ROW WHEN ((old.attempts > 0))
    EXECUTE FUNCTION outbox_release();

-- Gives each new row of outbox_event the bucket of its aggregate. A generated column would make the primary key unusable
-- as a replica identity. It runs for every event, so it has no "set search_path", and its names are schema-qualified.
create function outbox_assign_bucket() returns trigger language plpgsql as $$
begin
	new.bucket := pg_catalog.hashtextextended(new.aggregate_id, 0) operator(pg_catalog.&) 63;
	return new;
end $$;

-- 64 rows, into which the aggregates are hashed. A relay locks one to publish that bucket's events.
CREATE TABLE outbox_bucket (
    bucket smallint NOT NULL,
    paused_at timestamptz,
    released bigint DEFAULT 0 NOT NULL,
    released_in xid8,
    CONSTRAINT outbox_bucket_bucket_check CHECK (((bucket >= 0) AND (bucket <= 63)))
);
ALTER TABLE outbox_bucket ADD CONSTRAINT outbox_bucket_pkey PRIMARY KEY (bucket);

-- Triggers on outbox_event, when a rejected event is deleted (refused_event_leaves) or an operator retries it
-- (refused_event_goes_on). The relays skip the events that wait behind a rejected one, and remember how far they have
-- skipped. This raises the bucket's counter, once per transaction, which makes them read those events again.
create function outbox_release() returns trigger
	language plpgsql set search_path = pg_catalog, public, pg_temp as $$
begin
	update public.outbox_bucket set released = released + 1, released_in = pg_current_xact_id()
	where bucket = old.bucket and released_in is distinct from pg_current_xact_id();
	return null;
end $$;

-- Published events, in one partition per day and a default partition.
CREATE TABLE outbox_archive (
    published_at timestamptz DEFAULT clock_timestamp() NOT NULL,
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id text NOT NULL,
    event_type text NOT NULL,
    payload json,
    headers json,
    created_at timestamptz NOT NULL,
    partition integer NOT NULL,
    "offset" bigint NOT NULL,
    replayed_at timestamptz
)
PARTITION BY RANGE (published_at);
ALTER TABLE outbox_archive REPLICA IDENTITY FULL;

-- Creates the archive's partitions for today and this many further days, and returns how many are new. It skips a day
-- that already has rows in the default partition. The lock timeout is short, because publishing waits behind it.
create function outbox_archive_extend(days integer) returns integer
	language plpgsql security definer set search_path = pg_catalog, public, pg_temp set timezone = 'UTC' set lock_timeout = '500ms' as $$
declare
	day date;
	name text;
	created integer := 0;
begin
	if days not between 0 and 366 then
		raise exception 'days must be between 0 and 366, not %', days;
	end if;
	perform pg_advisory_xact_lock(hashtext('outbox_archive')); -- several relays may call this concurrently
	for ahead in 0 .. days loop
		day := current_date + ahead;
		name := 'outbox_archive_' || to_char(day, 'YYYYMMDD');
		if to_regclass('public.' || name) is null
				and not exists (select from public.outbox_archive_default where published_at >= day and published_at < day + 1) then
			execute format('create table public.%I partition of public.outbox_archive for values from (%L) to (%L)',
				name, day::timestamptz, (day + 1)::timestamptz);
			created := created + 1;
		end if;
		-- Partitions inherit no replica identity. This also covers one that the earlier definition created during the migration.
		if (select relreplident = 'd' from pg_class where oid = to_regclass('public.' || name)) then
			execute format('alter table public.%I replica identity full', name);
		end if;
	end loop;
	return created;
end $$;

-- Drops the archive's partitions that are older than this many days, and returns their number. It also deletes up to
-- 10,000 rows of that age from the default partition.
create function outbox_archive_prune(days integer) returns integer
	language plpgsql security definer set search_path = pg_catalog, public, pg_temp set timezone = 'UTC' set lock_timeout = '500ms' as $$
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
end $$;

-- The operators' requests to publish archived events again.
CREATE TABLE outbox_replay (
    id bigint NOT NULL,
    operator text NOT NULL,
    reason text NOT NULL,
    selected text NOT NULL,
    events integer NOT NULL,
    sent integer DEFAULT 0 NOT NULL,
    per_second integer NOT NULL,
    started_at timestamptz DEFAULT clock_timestamp() NOT NULL,
    next_at timestamptz DEFAULT clock_timestamp() NOT NULL,
    finished_at timestamptz,
    cancelled boolean DEFAULT false NOT NULL
);
ALTER TABLE outbox_replay ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE outbox_replay ADD CONSTRAINT outbox_replay_pkey PRIMARY KEY (id);
CREATE INDEX outbox_replay_by_mention ON outbox_replay USING gin (name_endings(reason)) WITH (fastupdate=off);

-- The events that an outbox_replay has yet to return to the outbox.
CREATE TABLE outbox_replay_event (
    replay bigint NOT NULL,
    "position" bigint NOT NULL,
    id uuid NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id text NOT NULL,
    event_type text NOT NULL,
    payload json NOT NULL,
    headers json NOT NULL,
    created_at timestamptz NOT NULL
);
ALTER TABLE outbox_replay_event ADD CONSTRAINT outbox_replay_event_pkey PRIMARY KEY (replay, "position");
ALTER TABLE outbox_replay_event ADD CONSTRAINT outbox_replay_event_replay_fkey FOREIGN KEY (replay)
    REFERENCES outbox_replay(id) ON DELETE CASCADE;

-- The archived events that a replay with these criteria would publish: those that still have their payload and are not
-- replays themselves. A null criterion matches everything.
create function outbox_replayable(
	the_id uuid, the_aggregate text, the_type text, since timestamptz, before timestamptz, first_id uuid, last_id uuid)
	returns setof outbox_archive
	language sql stable as $$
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

-- Starts a replay by copying the matching events to outbox_replay_event, and returns its id. If more than "most" events
-- match, it stores nothing and returns null.
create function outbox_replay_start(
	by_operator text, why text, criteria text, rate integer, most integer,
	the_id uuid, the_aggregate text, the_type text, since timestamptz, before timestamptz, first_id uuid, last_id uuid)
	returns bigint
	language plpgsql security definer set search_path = pg_catalog, public, pg_temp as $$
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

-- Returns one second's share of a replay's events to the outbox, with their original ids and in their original order.
-- Every relay calls it, and next_at keeps them to the replay's rate. Returns how many events moved; none while
-- publishing is paused.
create function outbox_replay_step() returns integer
	language plpgsql security definer set search_path = pg_catalog, public, pg_temp as $$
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

-- Cancels a replay, and returns the number of events that it had left. Returns null if it has ended or does not exist.
create function outbox_replay_cancel(job bigint) returns integer
	language plpgsql security definer set search_path = pg_catalog, public, pg_temp as $$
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

-- The operators' actions on the outbox, and each recorded restore of this database (the action 'restore').
CREATE TABLE outbox_audit (
    at timestamptz DEFAULT clock_timestamp() NOT NULL,
    operator text NOT NULL,
    action text NOT NULL,
    selected text NOT NULL,
    count integer NOT NULL,
    reason text
);
ALTER TABLE outbox_audit REPLICA IDENTITY FULL;
CREATE INDEX outbox_audit_by_mention ON outbox_audit USING gin (name_endings(reason)) WITH (fastupdate=off);


-- === Repeats =========================================================================================================

-- The response to each request with an Idempotency-Key, written in that request's transaction.
CREATE TABLE idempotent_answer (
    key text NOT NULL COLLATE "C",
    fingerprint bytea NOT NULL,
    status smallint NOT NULL,
    content_type text,
    location text,
    body bytea NOT NULL,
    expires_at timestamptz NOT NULL,
    meaning bytea
);
ALTER TABLE idempotent_answer ADD CONSTRAINT idempotent_answer_pkey PRIMARY KEY (key);
CREATE INDEX idempotent_answer_expired ON idempotent_answer (expires_at);

-- One row, hashed into event ids, so that two installations with the same order numbers derive different ids.
CREATE TABLE event_id_namespace (
    id uuid NOT NULL
);
ALTER TABLE event_id_namespace ADD CONSTRAINT event_id_namespace_pkey PRIMARY KEY (id);


-- === Failures ========================================================================================================

-- The shop's reports that were rejected, and neither repeated successfully nor dismissed.
CREATE TABLE rejected_report (
    id bigint NOT NULL,
    kind text NOT NULL,
    order_id uuid,
    order_number text COLLATE "C",
    reference text COLLATE "C",
    attempts integer DEFAULT 1 NOT NULL,
    first_at timestamptz DEFAULT now() NOT NULL,
    last_at timestamptz DEFAULT now() NOT NULL,
    problem json NOT NULL,
    disputed_address text,
    email_reference text COLLATE "C",
    address_digests bytea[],
    has_other_errors boolean DEFAULT false NOT NULL,
    wrong_recipient boolean
        GENERATED ALWAYS AS (((kind = 'email') AND (NOT has_other_errors)
        AND ((problem)::jsonb @> '{"errors": [{"field": "to"}], "status": 400}'::jsonb)
        AND (jsonb_path_query_array((problem)::jsonb,
        '$."errors"[*]."field"'::jsonpath) <@ '["to"]'::jsonb))) STORED NOT NULL
);
ALTER TABLE rejected_report ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE rejected_report ADD CONSTRAINT rejected_report_pkey PRIMARY KEY (id);
CREATE UNIQUE INDEX rejected_report_once ON rejected_report (COALESCE(order_number, (order_id)::text), kind,
    reference) NULLS NOT DISTINCT;
CREATE CONSTRAINT TRIGGER log_address_change AFTER INSERT ON rejected_report DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
    WHEN ((new.kind = 'correction')) EXECUTE FUNCTION log_address_change('REJECTED_CORRECTION');

-- The failed rows of the shop's outbox behind a rejected_report.
CREATE TABLE rejected_row (
    row_key text NOT NULL COLLATE "C",
    report_id bigint NOT NULL,
    attempts integer DEFAULT 1 NOT NULL
);
ALTER TABLE rejected_row ADD CONSTRAINT rejected_row_pkey PRIMARY KEY (row_key, report_id);
CREATE INDEX rejected_row_of_report ON rejected_row (report_id);
ALTER TABLE rejected_row ADD CONSTRAINT rejected_row_report_id_fkey FOREIGN KEY (report_id)
    REFERENCES rejected_report(id) ON DELETE CASCADE;


-- === Corrections and erasures ========================================================================================
-- A correction changes an order's email address, and arrives as a request or as a row. Its position is a row id and a
-- time in the shop's outbox, and decides which of two corrections is newer. An erasure removes a customer's personal
-- data, and replaces the address with erased@kabar.invalid.

-- The corrections of an order's email address.
CREATE TABLE address_correction (
    id bigint NOT NULL,
    order_id uuid NOT NULL,
    corrected_at timestamptz NOT NULL,
    caller text,
    requested_by text,
    reason text
);
ALTER TABLE address_correction ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE address_correction ADD CONSTRAINT address_correction_pkey PRIMARY KEY (id);
CREATE INDEX address_correction_by_mention ON address_correction
    USING gin (name_endings(reason), name_endings(requested_by)) WITH (fastupdate=off);
CREATE INDEX address_correction_of_order ON address_correction (order_id);
ALTER TABLE address_correction ADD CONSTRAINT address_correction_order_id_fkey FOREIGN KEY (order_id)
    REFERENCES orders(id) ON DELETE CASCADE;

-- When an order last had a correction, even one to the same address. requested_at is the time of its latest correction
-- by request, and superseded_rows are the correction rows that had been rejected before such a request.
CREATE TABLE address_confirmation (
    order_id uuid NOT NULL,
    confirmed_at timestamptz NOT NULL,
    requested_at timestamptz,
    superseded_rows text[] NOT NULL,
    recovered_at timestamptz
);
ALTER TABLE address_confirmation ADD CONSTRAINT address_confirmation_pkey PRIMARY KEY (order_id);
ALTER TABLE address_confirmation ADD CONSTRAINT address_confirmation_order_id_fkey FOREIGN KEY (order_id)
    REFERENCES orders(id) ON DELETE CASCADE;
CREATE CONSTRAINT TRIGGER log_address_change AFTER INSERT OR UPDATE ON address_confirmation
    DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION log_address_change('CORRECTION');
CREATE TRIGGER record_correction AFTER INSERT OR UPDATE ON address_confirmation FOR EACH ROW
    EXECUTE FUNCTION record_correction_request();

-- The correction rows of the shop's outbox that were applied, so that a repeated row cannot undo a later correction.
CREATE TABLE applied_correction (
    order_id uuid NOT NULL,
    row_key text NOT NULL COLLATE "C"
);
ALTER TABLE applied_correction ADD CONSTRAINT applied_correction_pkey PRIMARY KEY (order_id, row_key);
ALTER TABLE applied_correction ADD CONSTRAINT applied_correction_order_id_fkey FOREIGN KEY (order_id)
    REFERENCES orders(id) ON DELETE CASCADE;
CREATE TRIGGER record_correction AFTER INSERT ON applied_correction FOR EACH ROW
    EXECUTE FUNCTION record_correction_row();

-- The position of each order number's newest correction. The address is set only while the correction waits for an
-- order that does not exist yet.
CREATE TABLE latest_correction (
    order_number text NOT NULL,
    row_id bigint,
    created_ms bigint NOT NULL,
    address text,
    reason text,
    requested_by text,
    applies_until timestamptz,
    row_key text,
    by_request boolean DEFAULT false NOT NULL
);
ALTER TABLE latest_correction ADD CONSTRAINT latest_correction_pkey PRIMARY KEY (order_number);
CREATE INDEX latest_correction_of_row ON latest_correction (row_key) WHERE (row_key IS NOT NULL);

-- Trigger record_correction on applied_correction. Records an applied correction row as its order's newest correction,
-- unless the order has had a later one.
create function record_correction_row() returns trigger language plpgsql as $$
begin
	perform public.record_correction(id, (public.row_position(new.row_key))[2], (public.row_position(new.row_key))[1])
	from public.orders
	where id = new.order_id and not public.correction_is_outranked(order_number, new.row_key);
	return null;
end
$$;

-- Trigger record_correction on address_confirmation. Records a correction by request, which changes requested_at, as
-- its order's newest correction. The position has only a time; order-service adds the row id if it can read the shop's
-- outbox.
create function record_correction_request() returns trigger language plpgsql as $$
begin
	if new.requested_at is distinct from old.requested_at then
		perform public.record_correction(new.order_id, null, public.time_of_request(new.requested_at, new.superseded_rows));
	end if;
	return null;
end
$$;

-- Stores an order's newest correction in latest_correction, in place of any that was waiting for the order. at_row is
-- null for a request. It ignores an order without a number. The two trigger functions above are its only callers.
create function record_correction(corrected uuid, at_row bigint, at_ms bigint) returns void language sql
begin atomic
	insert into latest_correction (order_number, row_id, created_ms, by_request)
	select order_number, at_row, at_ms, at_row is null from orders where id = corrected and order_number is not null and at_ms is not null
	on conflict (order_number) do update
	set row_id = at_row,
		created_ms = greatest(at_ms, case when at_row is null then latest_correction.created_ms end), -- the shop's clock may be ahead
		by_request = excluded.by_request,
		(address, reason, requested_by, applies_until, row_key) = (null, null, null, null, null);
end;

-- Splits a row key into {creation time, id}. The time comes first, so that the arrays still sort by age after a restore
-- of the shop's database, which assigns ids again.
create function row_position(row_key text) returns bigint[] language sql immutable
return array[substring(row_key from '@(-?[0-9]+)$'), substring(row_key from '^([0-9]+)@')]::bigint[];

-- The time in a request's position, in epoch milliseconds. It is no earlier than the rejected rows that the request
-- supersedes, even if the shop's clock is ahead.
create function time_of_request(requested_at timestamptz, superseded_rows text[]) returns bigint language sql stable
return greatest((extract(epoch from requested_at) * 1000)::bigint, (select max((row_position(key))[1]) from unnest(superseded_rows) key));

-- Whether a position follows another: it has a higher id or a later time. The id suffices because the shop's clock may
-- be wrong. The time suffices because an id may be missing, or assigned again after a restore of the shop's database.
create function is_later(id bigint, ms bigint, other_id bigint, other_ms bigint) returns boolean language sql immutable
return coalesce(id > other_id, false) or ms > other_ms;

-- Whether the order with this number has already had this correction row or a later correction.
create function correction_is_outranked(number text, correction_row text) returns boolean language sql stable
return exists (
	select from latest_correction, row_position(correction_row) as p
	where order_number = number and address is null and not is_later(p[2], p[1], row_id, created_ms));

-- Whether a correction row leaves no doubt about its order's address: the row was applied, a later correction has
-- superseded it, or the order is erased.
create function correction_is_resolved(number text, correction_row text) returns boolean language sql stable as $$
	select public.correction_is_outranked(number, correction_row) or exists (
		select from public.orders o
		where o.order_number = number
			and (exists (select from public.applied_correction where order_id = o.id and row_key = correction_row)
				or exists (select from public.erased_order where order_id = o.id)))
$$;

-- The keys of an order's rejected correction rows that are not resolved. While there are any, its address is in doubt.
create function failed_corrections(number text) returns text[] language sql stable as $$
	select array(
		select row_key
		from public.rejected_report r
		join public.rejected_row on report_id = r.id
		where coalesce(r.order_number, r.order_id::text) = number and r.kind = 'correction'
			and not public.correction_is_resolved(number, row_key))
$$;

-- The address to which support last sent a requested email again, and the addresses that the email had before.
CREATE TABLE email_redirect (
    email_id uuid NOT NULL,
    recipient text NOT NULL,
    former_emails text[] NOT NULL
);
ALTER TABLE email_redirect ADD CONSTRAINT email_redirect_pkey PRIMARY KEY (email_id);
CREATE INDEX email_redirect_by_address ON email_redirect
    USING gin (address_keys(VARIADIC (former_emails || recipient)), address_beginnings((former_emails || recipient)))
    WITH (fastupdate=off);
ALTER TABLE email_redirect ADD CONSTRAINT email_redirect_email_id_fkey FOREIGN KEY (email_id)
    REFERENCES email_request(id) ON DELETE CASCADE;

-- The ids of the erased orders and requested emails, each with the ids of its events, for notification-service. A
-- repeated_erasure adds a row under its salt too.
CREATE TABLE erased_order (
    order_id uuid NOT NULL,
    event_ids uuid[] NOT NULL,
    erased_at timestamptz NOT NULL
);
ALTER TABLE erased_order ADD CONSTRAINT erased_order_pkey PRIMARY KEY (order_id);
CREATE TRIGGER attachments_erased AFTER INSERT ON erased_order FOR EACH ROW
    EXECUTE FUNCTION erase_attachments_of_order();
CREATE TRIGGER emails_erased AFTER INSERT ON erased_order FOR EACH ROW EXECUTE FUNCTION erase_emails_of_order();
CREATE CONSTRAINT TRIGGER log_address_change AFTER INSERT ON erased_order DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
    EXECUTE FUNCTION log_address_change('ERASURE');

-- Triggers on orders, when an order's address is erased (order_erased) or an order is created with the erased address
-- (order_placed_erased). The latter happens when the shop reports an erased customer's lost order again. At the commit,
-- it adds the order to erased_order, whose triggers erase its emails and files and inform notification-service.
create function list_erased_order() returns trigger language plpgsql as $$
begin
	insert into public.erased_order
	values (new.id, public.order_event_ids(new.id), clock_timestamp())
	on conflict do nothing;
	return null;
end $$;

-- The ids of an order's events. An order that is lost and reported again gets a new id, but its events keep theirs.
create function order_event_ids(uuid) returns uuid[] language sql stable
return array_remove(array(
	select unnest(array[payment_event_id, confirmation_event_id, last_event_id]) from orders where id = $1
	union select event_id from refund where order_id = $1
	union select event_id from shipment where order_id = $1
	union select event_id from tracking_update where order_id = $1
	union select event_id from milestone where order_id = $1
	union select event_id from paid_cancellation where order_id = $1
	union select event_id from email_request where order_id = $1), null);

-- Trigger emails_erased on erased_order. Removes the recipient and the data of the order's requested emails. Without a
-- recipient of its own, an email has the erased address of its order.
create function erase_emails_of_order() returns trigger language plpgsql as $$
begin
	update public.email_request set recipient = null, data = null where order_id = new.order_id;
	return null;
end $$;

-- Trigger attachments_erased on erased_order. Erases the files of that order or standalone email.
create function erase_attachments_of_order() returns trigger language plpgsql as $$
begin
	perform public.erase_attachments(array[new.order_id]);
	return null;
end $$;

-- Erases the names, content and digests of the files of these orders, standalone emails or events. Their rows stay.
create function erase_attachments(uuid[]) returns void language sql as $$
	update public.attachment
	set name = null, content_id = null, sha256 = null, content = null
	where (aggregate_id = any($1) or event_id = any($1)) and sha256 is not null
$$;

-- Trigger secret_erased on email_request, when the recipient is erased. Also removes the email's secret data, and the
-- address of the customer whom it concerns.
create function erase_secret() returns trigger language plpgsql as $$
begin
	new.secret_data := null;
	new.concerns := null;
	return new;
end $$;

-- Trigger redirect_erased on email_request, when the recipient is erased or removed. Deletes the email's other
-- addresses.
create function erase_email_redirect() returns trigger language plpgsql as $$
begin
	delete from public.email_redirect where email_id = new.id;
	return null;
end $$;

-- The corrections, rejected corrections and erasures in the order of their commits, for notification-service. A
-- reader's cursor is the random token of its last change. If that token is missing, as after a restore, the reader
-- starts again, so never delete from this table.
CREATE TABLE address_change (
    token uuid DEFAULT gen_random_uuid() NOT NULL,
    "position" bigint,
    kind text NOT NULL,
    order_id uuid,
    report_id bigint,
    CONSTRAINT address_change_kind_check CHECK ((kind = ANY (ARRAY['CORRECTION', 'ERASURE', 'REJECTED_CORRECTION'])))
);
CREATE SEQUENCE address_change_position;
ALTER SEQUENCE address_change_position OWNED BY address_change."position";
ALTER TABLE address_change ADD CONSTRAINT address_change_pkey PRIMARY KEY (token);
ALTER TABLE address_change ADD CONSTRAINT address_change_position_key UNIQUE ("position");
CREATE CONSTRAINT TRIGGER assign_position AFTER INSERT ON address_change DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
    EXECUTE FUNCTION assign_position();

-- Triggers that append to address_change at the commit: on address_confirmation, which every correction writes, on
-- erased_order, and on rejected_report for a rejected correction. The trigger's argument is the kind of change.
create function log_address_change() returns trigger language plpgsql as $$
begin
	if tg_argv[0] = 'REJECTED_CORRECTION' then
		insert into public.address_change (kind, report_id) values (tg_argv[0], new.id);
	else
		insert into public.address_change (kind, order_id) values (tg_argv[0], new.order_id);
	end if;
	return null;
end $$;

-- Trigger on address_change. At the commit, it numbers each new change under one lock for the whole table. A commit
-- that waits for a standby therefore delays other corrections and erasures, but no ordinary payment.
create function assign_position() returns trigger language plpgsql set enable_seqscan = off as $$
begin
	-- statement_timeout does not apply at the commit. The sessions of a frozen instance would otherwise inherit this lock
	-- one after another, and each would hold it for another timeout.
	perform set_config('lock_timeout', (1000 * extract(epoch from least(
		nullif(current_setting('lock_timeout')::interval, '0'),
		nullif(current_setting('statement_timeout')::interval, '0'),
		interval '29 seconds')))::integer::text, true);
	-- Held until the commit is visible, so no change can appear behind one that a reader has seen. It is the transaction's
	-- last lock, because a deferred trigger that another has queued runs after all those that the statements have queued.
	perform pg_advisory_xact_lock(hashtext('address_change'));
	update public.address_change set position = nextval('public.address_change_position') where token = new.token;
	return null;
end $$;

-- The erasures that have yet to reach the shop's outbox, each with a digest of its address.
CREATE TABLE shop_erasure (
    id uuid NOT NULL,
    digest text NOT NULL,
    former_only boolean NOT NULL,
    requested_at timestamptz DEFAULT now() NOT NULL,
    address_ids uuid[]
);
ALTER TABLE shop_erasure ADD CONSTRAINT shop_erasure_pkey PRIMARY KEY (id);

-- Salted digests of the addresses in expired payloads of failed rows, by which an erasure finds the other rows of an
-- unknown order.
CREATE TABLE expired_address (
    row_key text NOT NULL,
    order_number text NOT NULL,
    digest text NOT NULL,
    creates_order boolean NOT NULL,
    erasure_id uuid
);
ALTER TABLE expired_address ADD CONSTRAINT expired_address_pkey PRIMARY KEY (row_key, digest);
ALTER TABLE expired_address ADD CONSTRAINT expired_address_erasure_id_fkey FOREIGN KEY (erasure_id)
    REFERENCES shop_erasure(id) ON DELETE CASCADE;

-- The accepted rows of the shop's outbox that still hold a secret.
CREATE TABLE secret_row (
    row_key text NOT NULL,
    expires_at timestamptz NOT NULL
);
ALTER TABLE secret_row ADD CONSTRAINT secret_row_pkey PRIMARY KEY (row_key);

-- The orders that have personal data, with the time of Kabar's latest record about each. paid_at is the shop's time if
-- payment_recorded_at is set.
create view expiring_order as
select id, created_at, greatest(
	created_at,
	coalesce(payment_recorded_at, paid_at),
	last_event_at,
	(select max(recorded_at) from order_change where order_id = o.id),
	(select max(corrected_at) from address_correction where order_id = o.id),
	(select greatest(confirmed_at, recovered_at) from address_confirmation where order_id = o.id)) as latest_record_at
from orders o
where customer_email not in ('erased@kabar.invalid', 'expired@kabar.invalid');


-- === Searches by address =============================================================================================
-- These functions let a search or an erasure use an index. They only narrow the rows; the caller's condition decides.
-- Indexes store their results, so a changed definition needs a new name and new indexes.

-- What all spellings of a text share, whatever their case, Unicode composition and quotes: its ASCII letters, digits
-- and @.
create function address_key(text) returns text
language plpgsql immutable strict parallel safe as $$
begin
	if getdatabaseencoding() <> 'UTF8' then -- others cannot normalize; the planner would evaluate both branches of a case
		return '@';
	end if;
	return regexp_replace(lower(normalize(replace($1, '%40', '@'), NFD) collate "C"), '[^a-z0-9@]', '', 'g');
end $$;

-- The keys of several addresses. An erased former address is stored as a salted digest that no key can find, so all of
-- those also have the key 'erased'.
create function address_keys(variadic text[]) returns text[]
language sql immutable strict parallel safe
return array(
	select address_key(address) from unnest($1) address
	union
	select 'erased' from unnest($1) address where address like '%@kabar.invalid');

-- Every prefix of these addresses in lower case, for the search by the start of an address. It omits erased addresses.
create function address_beginnings(text[]) returns text[]
language sql immutable strict parallel safe
return array(
	select left(lower(address collate "C"), n)
	from unnest($1) address, generate_series(1, length(address)) n
	where address not like '%@kabar.invalid');

-- Every suffix, up to 16 characters long, of what precedes each @ in a text's key. A text that mentions an address has
-- all the suffixes of that address, so an erasure finds it in a free text such as a reason.
create function name_endings(text) returns text[]
language sql immutable strict parallel safe
return array(
	select distinct right(name[1], n)
	from regexp_matches(address_key($1), '([^@]{0,16})@', 'g') name, generate_series(0, 16) n);

-- The indexes on large tables that are missing or invalid. order-service builds them after its start, without blocking
-- writes, which a migration cannot do. This file shows a new installation, which has them all.
create view pending_index as
select name, relation, format('%I on %I %s', name, relation, content) as definition
from (values
	('orders_by_address', 'orders', '(lower(customer_email collate "C"), created_at)'),
	('email_request_by_address', 'email_request', '(lower(recipient collate "C"), created_at)'),
	('orders_by_former_address', 'orders',
		$$using gin (address_keys(variadic former_emails), address_beginnings(former_emails)) with (fastupdate = off) where former_emails <> '{}'$$),
	('email_redirect_by_address', 'email_redirect',
		'using gin (address_keys(variadic former_emails || recipient), address_beginnings(former_emails || recipient)) with (fastupdate = off)'),
	('orders_by_international_address', 'orders',
		$$(address_key(customer_email)) where customer_email || lower(customer_email) ~ '[^ -~]'$$),
	('email_request_by_international_address', 'email_request',
		$$(address_key(recipient)) where recipient || lower(recipient) ~ '[^ -~]'$$),
	('email_request_by_international_concerned', 'email_request',
		$$(address_key(concerns)) where concerns || lower(concerns) ~ '[^ -~]'$$),
	('refund_by_mention', 'refund', $$using gin (name_endings(reason)) with (fastupdate = off) where reason like '%@%'$$),
	('address_correction_by_mention', 'address_correction',
		'using gin (name_endings(reason), name_endings(requested_by)) with (fastupdate = off)'),
	('outbox_audit_by_mention', 'outbox_audit', 'using gin (name_endings(reason)) with (fastupdate = off)'),
	('outbox_replay_by_mention', 'outbox_replay', 'using gin (name_endings(reason)) with (fastupdate = off)'),
	('orders_with_personal_data', 'orders',
		$$(created_at, id) where customer_email not in ('erased@kabar.invalid', 'expired@kabar.invalid')$$),
	('email_request_with_personal_data', 'email_request',
		$$(created_at, id) where recipient not in ('erased@kabar.invalid', 'expired@kabar.invalid')$$),
	('email_request_of_order_by_time', 'email_request', '(created_at, id) where order_id is not null')
) as wanted (name, relation, content)
where not exists (select from pg_index where indexrelid = to_regclass(name) and indisvalid);


-- === Rows' outcomes ==================================================================================================

-- The rows of the shop's outbox that report an event, the outcome of its email, and whether that is still to be written
-- to them.
CREATE TABLE row_outcome (
    event_id uuid NOT NULL,
    row_keys text[] DEFAULT '{}'::text[] NOT NULL,
    outcome text,
    due boolean DEFAULT false NOT NULL,
    changed_at timestamptz DEFAULT clock_timestamp() NOT NULL,
    attention text,
    attention_due boolean DEFAULT false NOT NULL
);
ALTER TABLE row_outcome ADD CONSTRAINT row_outcome_pkey PRIMARY KEY (event_id);
CREATE INDEX row_outcome_attention_due ON row_outcome (changed_at) WHERE attention_due;
CREATE INDEX row_outcome_by_age ON row_outcome (due, changed_at);


-- === Reconciliation ==================================================================================================
-- notification-service reads a feed of all events, and recovers those that it has not received from Kafka.

-- Events that have no position in the feed yet. A trigger adds them, and order-service moves them in batches.
CREATE TABLE event_feed_intake (
    outbox_position bigint NOT NULL,
    id uuid NOT NULL,
    occurred_at timestamptz NOT NULL,
    lsn pg_lsn NOT NULL,
    bucket smallint NOT NULL,
    discarded boolean DEFAULT false NOT NULL,
    aggregate_id text NOT NULL,
    event_type text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='2000');
ALTER TABLE event_feed_intake REPLICA IDENTITY FULL;
CREATE INDEX event_feed_intake_in_order ON event_feed_intake (outbox_position);

-- Trigger order_event_appended on outbox_event, so it runs in every payment. Copies each event of an order or a
-- requested email to event_feed_intake in the event's own transaction, unless it is a replay. The WAL position is for
-- Debezium. A WHEN clause or "set search_path" would slow every call, so the body has the condition and qualifies every
-- name.
create function event_feed_add() returns trigger language plpgsql security definer as $$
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

-- One row per event, without its payload. notification-service compares its ledger with this feed.
CREATE TABLE event_feed (
    id uuid NOT NULL,
    "position" bigint NOT NULL,
    outbox_position bigint NOT NULL,
    occurred_at timestamptz NOT NULL,
    lsn pg_lsn NOT NULL,
    bucket smallint NOT NULL,
    discarded boolean NOT NULL,
    order_id uuid NOT NULL,
    event_type text NOT NULL
);
ALTER TABLE event_feed ADD CONSTRAINT event_feed_pkey PRIMARY KEY (id);
ALTER TABLE event_feed ADD CONSTRAINT event_feed_position_key UNIQUE ("position");
CREATE INDEX event_feed_discarded ON event_feed (order_id) WHERE discarded;
CREATE TRIGGER feed_entries_deleted AFTER DELETE ON event_feed REFERENCING OLD TABLE AS deleted FOR EACH STATEMENT
    EXECUTE FUNCTION event_feed_expire();

-- Trigger order_event_discarded on outbox_event. A relay never publishes a parked event, so deleting one discards it.
-- This marks it in the feed, so that reconciliation does not recover it. The intake comes first: that update waits for
-- a concurrent move to event_feed, whose row the second update then finds.
create function event_feed_discard() returns trigger
	language plpgsql security definer set search_path = pg_catalog, public, pg_temp as $$
begin
	update public.event_feed_intake set discarded = true where outbox_position = old.position;
	update public.event_feed set discarded = true where id = old.id;
	return null;
end $$;

-- What the feed has deleted, per day, so that a reader can name the period that it has missed.
CREATE TABLE event_feed_expired (
    day date NOT NULL,
    last_position bigint NOT NULL,
    first_at timestamptz NOT NULL,
    last_at timestamptz NOT NULL
);
ALTER TABLE event_feed_expired ADD CONSTRAINT event_feed_expired_pkey PRIMARY KEY (day);

-- Trigger feed_entries_deleted on event_feed. Summarizes the deleted entries in event_feed_expired.
create function event_feed_expire() returns trigger language plpgsql as $$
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


-- === Restores ========================================================================================================
-- After a restore of this database, order-service compares it with the shop's outbox, and applies the lost rows again.

-- The done rows of the shop's outbox that this database has. A done row without an entry was lost.
CREATE TABLE applied_row (
    row_key text NOT NULL COLLATE "C",
    done_ms bigint NOT NULL
);
ALTER TABLE applied_row ADD CONSTRAINT applied_row_pkey PRIMARY KEY (row_key);
CREATE INDEX applied_row_by_age ON applied_row (done_ms);

-- One row: how far the shop's outbox was compared with applied_row. untraced_at is the latest sign of a report that the
-- shop's outbox cannot bring back, and older_version_at that of a reader that did not record its rows.
CREATE TABLE row_comparison (
    only_row boolean DEFAULT true NOT NULL,
    compared_ms bigint,
    compared_at timestamptz,
    untraced_at timestamptz,
    older_version_at timestamptz,
    changes_kept_since timestamptz,
    CONSTRAINT row_comparison_only_row_check CHECK (only_row)
);
ALTER TABLE row_comparison ADD CONSTRAINT row_comparison_pkey PRIMARY KEY (only_row);

-- Identifies the running database server and its data. The value changes with every restart, failover and restore.
create function orders_server() returns text language sql stable
return extract(epoch from pg_postmaster_start_time())::text || '/' || pg_relation_filepath('applied_row');

-- The time of the first recorded restore since the last comparison with the shop's outbox, or null if there is none.
create function uncompared_restore() returns timestamptz language sql stable
return (select min(at) from outbox_audit, row_comparison where action = 'restore' and at > coalesce(compared_at, '-infinity'));

-- Whether the shop's outbox, as far as Kabar can tell, had every report that the restore at this time has lost. It was
-- compared since, row_comparison shows no sign to the contrary, and no lost row had expired, which the restore's audit
-- entry would give as its reason.
create function table_has_all_reports(restored_at timestamptz) returns boolean language sql stable
return (select coalesce(compared_at >= restored_at, false)
		and coalesce(untraced_at < restored_at - interval '30 days', true)
		and coalesce(older_version_at < restored_at, true)
		and not exists (select from outbox_audit where action = 'restore' and at = restored_at and reason is not null)
	from row_comparison);

-- For an operator, while order-service is stopped: declares that the shop's database was restored too, as
-- restore.sh --shop-restored does. It records a restore, and that the shop's outbox may lack reports. The outcome
-- "failed" is written again, because a restored row may show "sent" from before its bounce.
create function declare_shop_restore() returns void language sql as $$
	insert into public.outbox_audit (operator, action, selected, count)
	select current_user, 'restore', to_json(coalesce(
		(select max(created_at) from public.orders), (select min(installed_on) from public.flyway_schema_history))) #>> '{}', 0;
	update public.row_comparison set untraced_at = clock_timestamp();
	update public.row_outcome set due = true, changed_at = now() where outcome = 'failed' and row_keys <> '{}';
$$;

-- The headers that show whether a lost server can have mailed a row's event, for when the event is rebuilt.
CREATE TABLE event_origin (
    event_id uuid NOT NULL,
    headers json NOT NULL,
    stored_at timestamptz DEFAULT now() NOT NULL
);
ALTER TABLE event_origin ADD CONSTRAINT event_origin_pkey PRIMARY KEY (event_id);
CREATE INDEX event_origin_by_age ON event_origin (stored_at);

-- The requested corrections and erasures that have yet to become rows of the shop's outbox, or to be repeated from
-- them.
CREATE TABLE shop_change (
    id text DEFAULT gen_random_uuid() NOT NULL,
    "position" bigint NOT NULL,
    lost boolean DEFAULT false NOT NULL,
    type text,
    payload text,
    order_number text,
    created_at timestamptz DEFAULT now() NOT NULL
);
ALTER TABLE shop_change ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY;
ALTER TABLE shop_change ADD CONSTRAINT shop_change_pkey PRIMARY KEY (id);

-- The erasures that a recovery has repeated. They also cover a lost order that the shop reports again.
CREATE TABLE repeated_erasure (
    salt uuid NOT NULL,
    digest text NOT NULL,
    former_only boolean NOT NULL,
    erased_at timestamptz NOT NULL,
    ids uuid[] NOT NULL,
    order_numbers text[] NOT NULL,
    event_ids uuid[] NOT NULL,
    kept_ids uuid[] NOT NULL
);
ALTER TABLE repeated_erasure ADD CONSTRAINT repeated_erasure_pkey PRIMARY KEY (salt);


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
