alter table orders
	add column adjustments           json,
	add column rounding_amount       bigint,
	add column payment_recorded_at   timestamptz,                    -- null unless the shop reported paid_at
	add column payment_silent        boolean not null default false, -- the payment has no event
	add column confirmation_event_id uuid,                           -- null unless the order is paid later
	add column former_emails         text[],                         -- before corrections, oldest first
	drop constraint orders_total_amount_check,
	-- "not valid" skips a scan of the existing rows, which passed the stricter check.
	add constraint orders_total_in_range check (total_amount between 0 and 9007199254740991) not valid;

create index orders_with_former_emails on orders (id) where former_emails is not null;

-- A refund or shipment is the first event of an order whose payment has none.
alter table refund
	alter column previous_event_at drop not null,
	add column refunded_at timestamptz,
	add column details     json;

alter table shipment
	alter column previous_event_at drop not null,
	add column shipped_at timestamptz,
	add column details    json;

-- At most one per shipment: the parcel with the tracking details that were added later.
create table tracking_update (
	like shipment including all,
	foreign key (order_id) references orders on delete cascade
);

-- The confirmation, payment and cancellation of an order that is paid later.
create table milestone (
	event_id          uuid        primary key,
	order_id          uuid        not null references orders on delete cascade,
	reference         text        collate "C" not null, -- the event's type
	sequence          integer     not null,
	previous_event_id uuid,
	previous_event_at timestamptz,
	created_at        timestamptz not null,
	constraint milestone_once_per_order unique (order_id, reference)
);

create table address_correction (
	id           bigint      generated always as identity primary key,
	order_id     uuid        not null references orders on delete cascade,
	corrected_at timestamptz not null,
	caller       text,
	requested_by text,
	reason       text
);

create index address_correction_of_order on address_correction (order_id);
create index address_correction_by_time on address_correction (corrected_at);
