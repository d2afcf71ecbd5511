-- One row per order event, without its payload: what notification-service reconciles its ledger against.
-- Triggers fill it, so it is complete whichever version of order-service appends and whatever publishes the outbox.
create table event_feed (
	id              uuid        primary key,
	position        bigint,               -- assigned after the commit, so that no reader passes an event that commits late
	outbox_position bigint      not null,
	occurred_at     timestamptz not null,
	lsn             pg_lsn      not null, -- compared with Debezium's replication slot
	bucket          smallint    not null,
	discarded       boolean     not null default false,
	order_id        uuid        not null,
	event_type      text        not null
) with (autovacuum_vacuum_scale_factor = 0.02);

create unique index event_feed_by_position on event_feed (position) where position is not null;
create index event_feed_unnumbered on event_feed (outbox_position) where position is null;
create index event_feed_discarded on event_feed (order_id) where discarded;

create function event_feed_add() returns trigger
	language plpgsql security definer set search_path = pg_catalog, public, pg_temp as $$
begin
	-- Other writers may share the outbox; their inserts must not fail here.
	if new.aggregate_id ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' then
		insert into public.event_feed (id, outbox_position, occurred_at, lsn, bucket, order_id, event_type)
		values (new.id, new.position, new.created_at, pg_current_wal_insert_lsn(), new.bucket, new.aggregate_id::uuid, new.event_type)
		on conflict (id) do nothing;
	end if;
	return null;
end $$;

create function event_feed_discard() returns trigger
	language plpgsql security definer set search_path = pg_catalog, public, pg_temp as $$
begin
	update public.event_feed set discarded = true where id = old.id;
	return null;
end $$;

revoke execute on function event_feed_add(), event_feed_discard() from public;

create trigger order_event_appended after insert on outbox_event
	for each row when (new.aggregate_type = 'Order' and new.replayed_at is null) execute function event_feed_add();

-- A relay never publishes a parked event, so deleting one is a discard.
create trigger order_event_discarded after delete on outbox_event
	for each row when (old.parked_at is not null and old.replayed_at is null) execute function event_feed_discard();
