-- The corrections and erasures that have yet to become rows of the shop's outbox, or, if lost, to be repeated from them.
create table shop_change (
	id           text primary key default gen_random_uuid(), -- its key in applied_row
	position     bigint generated always as identity,
	lost         boolean not null default false,
	type         text,
	payload      text,
	order_number text, -- of a correction; the order's id if it has no number
	created_at   timestamptz not null default now()
);

alter table row_comparison add column changes_kept_since timestamptz;

-- The payload of an erasure's row has these fields. The ids are those of orders and requested emails.
create table repeated_erasure (
	salt uuid primary key, digest text not null, former_only boolean not null, erased_at timestamptz not null,
	ids uuid[] not null, order_numbers text[] not null, event_ids uuid[] not null, kept_ids uuid[] not null
);

-- A lost order of an erased customer is erased from the start if the shop reports it again.
create constraint trigger order_placed_erased after insert on orders
	initially deferred for each row when (new.customer_email = 'erased@kabar.invalid')
	execute function list_erased_order();
