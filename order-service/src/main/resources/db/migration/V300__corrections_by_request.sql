-- Between two requests, their time decides and their positions do not.
alter table latest_correction add column by_request boolean not null default false;

-- A request at the position of one of its order's correction rows cannot be told from that row, and counts as the row.
update latest_correction c
set by_request = true
where address is null and not exists (
	select from orders o join applied_correction a on a.order_id = o.id
	where o.order_number = c.order_number and (row_position(a.row_key))[2] = c.row_id);

-- Version 0.6.0 calls this through the triggers, so it maintains the column too.
create or replace function record_correction(corrected uuid, at_row bigint, at_ms bigint) returns void language sql
begin atomic
	insert into latest_correction (order_number, row_id, created_ms, by_request)
	select order_number, at_row, at_ms, at_row is null from orders where id = corrected and order_number is not null and at_ms is not null
	on conflict (order_number) do update
	set row_id = at_row,
		created_ms = greatest(at_ms, case when at_row is null then latest_correction.created_ms end), -- the shop's clock may be ahead
		by_request = excluded.by_request,
		(address, reason, requested_by, applies_until, row_key) = (null, null, null, null, null);
end;
