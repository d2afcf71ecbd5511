-- One row per order event, without its payload: what notification-service reconciles its ledger against.
create table event_feed (
	id              uuid        primary key,
	position        bigint      not null unique, -- assigned after the commit, so that no reader passes an event that commits late
	outbox_position bigint      not null,
	occurred_at     timestamptz not null,
	lsn             pg_lsn      not null,        -- compared with Debezium's replication slot
	bucket          smallint    not null,
	discarded       boolean     not null,
	order_id        uuid        not null,
	event_type      text        not null
);

create index event_feed_discarded on event_feed (order_id) where discarded;

-- Events that have no position yet; order-service moves them to the feed in batches. A trigger fills this table, so the
-- feed is complete whichever version of order-service appends and whatever publishes the outbox.
create table event_feed_intake (
	outbox_position bigint      not null,
	id              uuid        not null,
	occurred_at     timestamptz not null,
	lsn             pg_lsn      not null,
	bucket          smallint    not null,
	discarded       boolean     not null default false,
	aggregate_id    text        not null,
	event_type      text        not null
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000);

create index event_feed_intake_in_order on event_feed_intake (outbox_position);

-- Runs in every payment. A WHEN clause and "set search_path" would be prepared anew each time, so the condition is in
-- the body, and every name in it must be schema-qualified.
create function event_feed_add() returns trigger language plpgsql security definer as $$
begin
	if new.aggregate_type operator(pg_catalog.=) 'Order' and new.replayed_at is null then
		insert into public.event_feed_intake (outbox_position, id, occurred_at, lsn, bucket, aggregate_id, event_type)
		values (new.position, new.id, new.created_at, pg_catalog.pg_current_wal_insert_lsn(), new.bucket, new.aggregate_id, new.event_type);
	end if;
	return null;
end $$;

-- In this order: the first update waits for a concurrent move, whose row the second one then finds.
create function event_feed_discard() returns trigger
	language plpgsql security definer set search_path = pg_catalog, public, pg_temp as $$
begin
	update public.event_feed_intake set discarded = true where outbox_position = old.position;
	update public.event_feed set discarded = true where id = old.id;
	return null;
end $$;

revoke execute on function event_feed_add(), event_feed_discard() from public;

create trigger order_event_appended after insert on outbox_event for each row execute function event_feed_add();

-- A relay never publishes a parked event, so deleting one is a discard.
create trigger order_event_discarded after delete on outbox_event
	for each row when (old.parked_at is not null and old.replayed_at is null) execute function event_feed_discard();
