-- Standalone outbox schema for any PostgreSQL database and the role outbox_relay. Its statements are identical to
-- order-service's migrations V1, V10 and V360. A test compares them; see docs/guides/relay-alone.md.

-- The outbox holds events that are committed but not yet published. Any service may own these tables; outbox-relay accesses
-- them through the role outbox_relay, which has no other privileges in this database.

create table outbox_bucket (
	bucket smallint primary key check (bucket between 0 and 63) -- the row lock is a relay's lease on the bucket
);
insert into outbox_bucket select generate_series(0, 63);

create table outbox_event (
	tx             xid8        not null default pg_current_xact_id(), -- declared first, so that the transaction id is assigned before the position
	position       bigint      not null generated always as identity, -- commit order within an aggregate
	id             uuid        not null default gen_random_uuid(),    -- the deduplication key
	bucket         smallint    not null generated always as ((hashtextextended(aggregate_id, 0) & 63)::smallint) stored,
	aggregate_type text        not null,
	aggregate_id   text        not null check (aggregate_id <> ''),   -- the Kafka record key
	event_type     text        not null check (event_type <> ''),     -- selects the topic
	payload        json        not null,                              -- json, not jsonb: preserves the bytes
	headers        json        not null default '{}',                 -- a flat object of strings, copied unchanged
	created_at     timestamptz not null default clock_timestamp(),
	attempts       integer     not null default 0,                    -- failures caused by this event; outages do not count
	due_at         timestamptz,                                       -- null: due now
	last_error     text,
	parked_at      timestamptz,                                       -- a parked event blocks its aggregate until an operator acts
	primary key (bucket, position),
	constraint only_a_refused_event_waits check (attempts > 0 or (due_at is null and parked_at is null))
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000, autovacuum_vacuum_cost_delay = 0,
	autovacuum_vacuum_insert_scale_factor = 0, autovacuum_vacuum_insert_threshold = 20000,
	toast.autovacuum_vacuum_scale_factor = 0, toast.autovacuum_vacuum_threshold = 2000, toast.autovacuum_vacuum_cost_delay = 0);

-- Finds the failed events that block their aggregates without scanning other rows. Usually empty.
create index outbox_event_refused on outbox_event (bucket, aggregate_id, position) where attempts > 0;

create table outbox_archive (
	published_at   timestamptz not null default clock_timestamp(),
	id             uuid        not null,
	position       bigint      not null,
	aggregate_type text        not null,
	aggregate_id   text        not null,
	event_type     text        not null,
	payload        json,
	headers        json,
	created_at     timestamptz not null,
	partition      integer     not null,
	"offset"       bigint      not null
) partition by range (published_at);

-- Lets publishing continue if a day's partition is missing.
create table outbox_archive_default partition of outbox_archive default;

create table outbox_audit (
	at       timestamptz not null default clock_timestamp(),
	operator text        not null,
	action   text        not null,
	selected text        not null,
	count    integer     not null,
	reason   text
);

-- Creates the archive's partitions for today and the given number of days ahead; returns how many are new.
-- Skips a day that already has rows in the default partition. The lock timeout is 500 ms, because publishing is blocked
-- while this function waits.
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
	end loop;
	return created;
end $$;

-- Drops the archive's partitions that are older than the given number of days, and deletes up to 10,000 such rows
-- from the default partition per call. Returns the number of dropped partitions.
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

revoke execute on function outbox_archive_extend(integer), outbox_archive_prune(integer) from public;

do $$ begin
	if not exists (select from pg_roles where rolname = 'outbox_relay') then
		raise exception 'role "outbox_relay" does not exist'
			using hint = 'Create it before order-service migrates: create role outbox_relay login password ...';
	end if;
end $$;

grant select, update on outbox_bucket to outbox_relay; -- "for update" requires the update privilege
grant select, delete, update (attempts, due_at, last_error, parked_at) on outbox_event to outbox_relay;
grant select on sequence outbox_event_position_seq to outbox_relay;
grant select, insert on outbox_archive, outbox_audit to outbox_relay;
grant execute on function outbox_archive_extend(integer), outbox_archive_prune(integer) to outbox_relay;

-- Operations: pausing all relays, replaying from the archive, and efficiently skipping a large backlog behind a
-- failed event.

alter table outbox_bucket
	add column paused_at   timestamptz,               -- relays skip paused buckets
	add column released    bigint not null default 0, -- incremented when a failed event stops blocking its aggregate
	add column released_in xid8;

-- When the event was replayed from the archive. It was published before under the same id.
alter table outbox_event add column replayed_at timestamptz;
alter table outbox_archive add column replayed_at timestamptz;

-- Failed events by retry time; usually empty. "+ 0" and the omitted "attempts > 0" keep
-- the planner from choosing another index for the same query.
create index outbox_event_retried on outbox_event ((bucket + 0), due_at) where due_at is not null and parked_at is null;

-- A relay caches the position up to which a bucket holds only failed and blocked events. Incrementing "released"
-- invalidates that cache when a failed event is deleted or retried. One increment per transaction is enough.
create function outbox_release() returns trigger
	language plpgsql set search_path = pg_catalog, public, pg_temp as $$
begin
	update public.outbox_bucket set released = released + 1, released_in = pg_current_xact_id()
	where bucket = old.bucket and released_in is distinct from pg_current_xact_id();
	return null;
end $$;

create trigger refused_event_leaves after delete on outbox_event
	for each row when (old.attempts > 0) execute function outbox_release();
create trigger refused_event_goes_on after update of attempts, parked_at on outbox_event
	for each row when (old.attempts > 0 and (new.attempts = 0 or (old.parked_at is not null and new.parked_at is null)))
	execute function outbox_release();

create table outbox_replay (
	id          bigint      primary key generated always as identity,
	operator    text        not null,
	reason      text        not null,
	selected    text        not null,
	events      integer     not null,
	sent        integer     not null default 0, -- events inserted into the outbox so far
	per_second  integer     not null,
	started_at  timestamptz not null default clock_timestamp(),
	next_at     timestamptz not null default clock_timestamp(),
	finished_at timestamptz,
	cancelled   boolean     not null default false
);

-- Copies of the events that a replay has yet to insert, ordered by their original positions.
create table outbox_replay_event (
	replay         bigint      not null references outbox_replay on delete cascade,
	position       bigint      not null,
	id             uuid        not null,
	aggregate_type text        not null,
	aggregate_id   text        not null,
	event_type     text        not null,
	payload        json        not null,
	headers        json        not null,
	created_at     timestamptz not null,
	primary key (replay, position)
);

-- Returns the published events that match and whose payload is still archived. A null criterion matches everything.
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

-- Records the events to replay; outbox_replay_step inserts them. It selects only published events, so the relay's role
-- may call it although it cannot insert events. Returns the replay's id, or null without recording anything if more than
-- "most" events match.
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

-- Inserts the next events of a replay into the outbox, with their original ids and order, and returns their number.
-- The replay's rate limit applies across all relays. Does nothing while the outbox is paused.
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

-- Cancels a replay. Returns the number of events it had not inserted, or null if it has finished or does not exist.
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

revoke execute on function
	outbox_replayable(uuid, text, text, timestamptz, timestamptz, uuid, uuid),
	outbox_replay_start(text, text, text, integer, integer, uuid, text, text, timestamptz, timestamptz, uuid, uuid),
	outbox_replay_step(), outbox_replay_cancel(bigint)
	from public;
grant execute on function
	outbox_replayable(uuid, text, text, timestamptz, timestamptz, uuid, uuid),
	outbox_replay_start(text, text, text, integer, integer, uuid, text, text, timestamptz, timestamptz, uuid, uuid),
	outbox_replay_step(), outbox_replay_cancel(bigint)
	to outbox_relay;
grant select on outbox_audit, outbox_replay to outbox_relay;

-- Replica identities. Without one, PostgreSQL rejects updates and deletes of a table that a publication includes.

-- Creates the archive's partitions for today and the given number of days ahead; returns how many are new.
-- Skips a day that already has rows in the default partition. The lock timeout is 500 ms, because publishing is blocked
-- while this function waits.
create or replace function outbox_archive_extend(days integer) returns integer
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

-- Computes an event's bucket. As a generated column, it made the primary key unusable as a replica identity; and the planner
-- would choose a second unique index with "position" for the relay's claims. Runs for every event, so it has no
-- "set search_path", and its names are schema-qualified.
create function outbox_assign_bucket() returns trigger language plpgsql as $$
begin
	new.bucket := pg_catalog.hashtextextended(new.aggregate_id, 0) operator(pg_catalog.&) 63;
	return new;
end $$;

-- One block, so that no event is written between the generated column and its trigger. It reads and rewrites no rows.
do $$
declare
	archive regclass;
begin
	-- Running instances lock these tables in several orders. Giving up early and starting again avoids a deadlock with them.
	set local lock_timeout = '100ms';
	loop
		begin
			-- A concurrent index build would wait for this transaction forever, and keep its lock. order-service starts it again.
			perform pg_stat_clear_snapshot();
			perform pg_cancel_backend(pid) from pg_stat_progress_create_index
			where datname = current_database() and relid = 'outbox_audit'::regclass and command = 'CREATE INDEX CONCURRENTLY';
			-- The last two in the relay's order; otherwise a busy relay would always hold one of them.
			lock table outbox_audit, outbox_event, outbox_archive in access exclusive mode;
			exit;
		exception when lock_not_available then
			perform pg_sleep(0.2);
		end;
	end loop;
	set local lock_timeout = default;

	alter table outbox_event alter column bucket drop expression;
	-- Keeps each event in the bucket of its aggregate.
	create trigger assign_bucket before insert or update of aggregate_id, bucket on outbox_event
		for each row execute function outbox_assign_bucket();
	alter table outbox_event enable always trigger assign_bucket; -- also under session_replication_role = replica

	alter table outbox_audit replica identity full;
	for archive in select relid from pg_partition_tree('outbox_archive') loop
		execute format('alter table %s replica identity full', archive);
	end loop;
end $$;
