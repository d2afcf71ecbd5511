-- One row per POST /emails. It stays permanently, because its kind and key make the request idempotent.
create table email_request (
	id                uuid        primary key,
	event_id          uuid        not null unique,
	kind              text        collate "C" not null,
	key               text        collate "C" not null,
	order_id          uuid        references orders on delete cascade, -- null: a standalone email
	recipient         text,                                            -- null: the order's customer
	locale            text,
	data              json,
	data_expired      boolean     not null default false,
	order_paid        boolean     not null,                            -- at the time of the request
	sequence          integer     not null,
	previous_event_id uuid,
	previous_event_at timestamptz,
	created_at        timestamptz not null,
	constraint email_request_once unique (key, kind),
	constraint email_request_has_recipient check (order_id is not null or recipient is not null)
);

create index email_request_of_order on email_request (order_id) where order_id is not null;
create index email_request_with_data on email_request (created_at) where data is not null;

-- As orders_of_customer and orders_with_international_address.
create index email_request_of_recipient on email_request (lower(recipient));
create index email_request_with_international_address on email_request (id) where recipient || lower(recipient) ~ '[^ -~]';

create or replace function order_event_ids(uuid) returns uuid[] language sql stable
return array_remove(array(
	select unnest(array[payment_event_id, confirmation_event_id, last_event_id]) from orders where id = $1
	union select event_id from refund where order_id = $1
	union select event_id from shipment where order_id = $1
	union select event_id from tracking_update where order_id = $1
	union select event_id from milestone where order_id = $1
	union select event_id from email_request where order_id = $1), null);

-- The feed also lists standalone emails. Another writer's aggregate may be named Email, so the event's type decides too.
-- As before, the function runs in every payment without "set search_path": every name must be schema-qualified.
create or replace function event_feed_add() returns trigger language plpgsql security definer as $$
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
