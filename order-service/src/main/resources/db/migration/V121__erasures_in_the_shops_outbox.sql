-- The erasures that have yet to reach the shop's outbox. The digest is that of the address, salted with the id.
create table shop_erasure (
	id uuid primary key,
	digest text not null,
	former_only boolean not null,
	requested_at timestamptz not null default now()
);
