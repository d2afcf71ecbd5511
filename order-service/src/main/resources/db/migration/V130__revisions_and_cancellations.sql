-- A revision after the payment can raise the refunds above total_amount.
alter table orders
	drop constraint orders_refunds_within_payment,
	add constraint orders_refunds_not_negative check (refunded_amount >= 0) not valid;

alter table refund add column revised_amount bigint;

alter table milestone add column reported_at timestamptz;

create table order_change (
	order_id        uuid        not null references orders on delete cascade,
	position        integer     not null,
	type            text        not null,
	revision        bigint,
	previous_amount bigint      not null,
	total_amount    bigint      not null,
	recorded_at     timestamptz not null,
	reported_at     timestamptz,
	primary key (order_id, position)
);

-- Not in milestone, where version 0.3.0 fails on a type that it does not know.
create table paid_cancellation (
	event_id          uuid        primary key,
	order_id          uuid        not null unique references orders on delete cascade,
	reference         text        collate "C" not null,
	sequence          integer     not null,
	previous_event_id uuid,
	previous_event_at timestamptz,
	created_at        timestamptz not null,
	cancelled_at      timestamptz
);

create or replace function order_event_ids(uuid) returns uuid[] language sql stable
return array_remove(array(
	select unnest(array[payment_event_id, confirmation_event_id, last_event_id]) from orders where id = $1
	union select event_id from refund where order_id = $1
	union select event_id from shipment where order_id = $1
	union select event_id from tracking_update where order_id = $1
	union select event_id from milestone where order_id = $1
	union select event_id from paid_cancellation where order_id = $1
	union select event_id from email_request where order_id = $1), null);
