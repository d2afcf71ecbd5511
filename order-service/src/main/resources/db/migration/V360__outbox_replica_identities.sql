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
