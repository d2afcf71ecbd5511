-- Items never change on their own and are always read with their order, so they share its row.
alter table orders
	add column order_number     text collate "C",
	add column items            json,
	add column shipping_amount  bigint,
	add column tax_amount       bigint,
	add column tax_included     boolean,
	add column discount_amount  bigint,
	add column data             json,
	add column refunded_amount  bigint  not null default 0,
	add column payment_event_id uuid,                       -- null if version 0.1.0 recorded the payment
	add column follow_ups       integer not null default 0, -- the number of refunds and shipments
	add column last_event_id    uuid,                       -- the latest refund, shipment or published cancellation
	add column last_event_at    timestamptz,
	-- "not valid" skips a scan of the existing rows, which all have the default.
	add constraint orders_refunds_within_payment check (refunded_amount between 0 and total_amount) not valid;

create unique index orders_by_number on orders (order_number) where order_number is not null;

create table refund (
	event_id          uuid        primary key,
	order_id          uuid        not null references orders on delete cascade,
	reference         text        collate "C" not null,
	sequence          integer     not null,
	previous_event_id uuid,
	previous_event_at timestamptz not null,
	created_at        timestamptz not null,
	amount            bigint      not null check (amount > 0),
	refunded_amount   bigint      not null, -- the order's refunds up to and including this one
	reason            text,
	constraint refund_once_per_reference unique (order_id, reference)
);

create table shipment (
	event_id          uuid        primary key,
	order_id          uuid        not null references orders on delete cascade,
	reference         text        collate "C" not null,
	sequence          integer     not null,
	previous_event_id uuid,
	previous_event_at timestamptz not null,
	created_at        timestamptz not null,
	carrier           text,
	tracking_number   text,
	tracking_url      text,
	constraint shipment_once_per_reference unique (order_id, reference)
);

-- One row, hashed into event ids. Standbys and backups share it; another installation with the same order numbers does not.
create table event_id_namespace (
	id uuid primary key
);
insert into event_id_namespace values (gen_random_uuid());
