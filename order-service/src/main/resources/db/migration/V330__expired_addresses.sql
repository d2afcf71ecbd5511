-- The address of an unknown order, once the payload of its failed row has expired. The digest is salted with the order number.
create table expired_address (
	row_key text not null,
	order_number text not null,
	digest text not null,
	creates_order boolean not null,
	erasure_id uuid references shop_erasure on delete cascade,
	primary key (row_key, digest)
);
