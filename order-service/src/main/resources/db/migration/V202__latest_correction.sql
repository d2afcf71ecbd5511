create table latest_correction (
	order_number  text primary key,
	row_id        bigint, -- for a request, the last row at that time; null if the table was unreachable
	created_ms    bigint not null,
	-- The rest is set only while the correction precedes its order, which then takes the address.
	address       text,
	reason        text,
	requested_by  text,
	applies_until timestamptz,
	row_key       text -- stays after the order took it, until a failed row is retried
);

create index latest_correction_of_row on latest_correction (row_key) where row_key is not null;

-- Whether a position in the shop's outbox follows another. Ids decide, because the shop's clock may be hours off.
-- The time matters without an id, and after a restore of the shop's database, which assigns ids again.
create function is_later(id bigint, ms bigint, other_id bigint, other_ms bigint) returns boolean language sql immutable
return coalesce(id > other_id, false) or ms > other_ms;

-- Whether an order has had this correction row, or a later correction.
create function correction_is_outranked(number text, correction_row text) returns boolean language sql stable
return exists (
	select from latest_correction, row_position(correction_row) as p
	where order_number = number and address is null and not is_later(p[2], p[1], row_id, created_ms));

create or replace function correction_is_resolved(number text, correction_row text) returns boolean language sql stable as $$
	select public.correction_is_outranked(number, correction_row) or exists (
		select from public.orders o
		where o.order_number = number
			and (exists (select from public.applied_correction where order_id = o.id and row_key = correction_row)
				or exists (select from public.erased_order where order_id = o.id)))
$$;

create function record_correction(corrected uuid, at_row bigint, at_ms bigint) returns void language sql
begin atomic
	insert into latest_correction (order_number, row_id, created_ms)
	select order_number, at_row, at_ms from orders where id = corrected and order_number is not null and at_ms is not null
	on conflict (order_number) do update
	set row_id = at_row,
		created_ms = greatest(at_ms, case when at_row is null then latest_correction.created_ms end), -- the shop's clock may be ahead
		(address, reason, requested_by, applies_until, row_key) = (null, null, null, null, null);
end;

-- The position of a request that did not see the table: it follows at least the rows that had failed.
create function time_of_request(requested_at timestamptz, superseded_rows text[]) returns bigint language sql stable
return greatest((extract(epoch from requested_at) * 1000)::bigint, (select max((row_position(key))[1]) from unnest(superseded_rows) key));

-- Version 0.4.0 writes only these two tables. The triggers count its corrections too.
create function record_correction_row() returns trigger language plpgsql as $$
begin
	perform public.record_correction(id, (public.row_position(new.row_key))[2], (public.row_position(new.row_key))[1])
	from public.orders
	where id = new.order_id and not public.correction_is_outranked(order_number, new.row_key);
	return null;
end
$$;

create trigger record_correction after insert on applied_correction
for each row execute function record_correction_row();

create function record_correction_request() returns trigger language plpgsql as $$
begin
	if new.requested_at is distinct from old.requested_at then
		perform public.record_correction(new.order_id, null, public.time_of_request(new.requested_at, new.superseded_rows));
	end if;
	return null;
end
$$;

create trigger record_correction after insert or update on address_confirmation
for each row execute function record_correction_request();

do $$ begin
perform record_correction(order_id, row_id, created_ms)
from (
	select distinct on (order_id) *
	from (select order_id, (row_position(row_key))[2], (row_position(row_key))[1] from applied_correction
		union all
		select order_id, null, time_of_request(requested_at, superseded_rows) from address_confirmation
		union all -- version 0.3.0 records no confirmation
		select order_id, null, time_of_request(corrected_at, '{}') from address_correction where caller is distinct from 'shop-outbox'
	) as correction (order_id, row_id, created_ms)
	order by order_id, created_ms desc nulls last, row_id desc) as latest;
end $$;

-- The salted digest of the address that an order or payment of another customer named.
alter table rejected_report add column disputed_address text;
