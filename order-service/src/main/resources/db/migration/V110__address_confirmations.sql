create table address_confirmation (
	order_id        uuid primary key references orders on delete cascade,
	confirmed_at    timestamptz not null,
	requested_at    timestamptz,    -- the latest correction over HTTP
	superseded_rows text[] not null -- the correction rows that had failed before a correction over HTTP
);
create index address_confirmation_time on address_confirmation (confirmed_at);

-- Sorts the keys of the shop's rows, ID@CREATED_MS. The time comes first, because a restored database assigns ids again.
create function row_position(row_key text) returns bigint[] language sql immutable
return array[substring(row_key from '@(-?[0-9]+)$'), substring(row_key from '^([0-9]+)@')]::bigint[];

-- Whether a correction row leaves no doubt about its order's address: it was applied, or superseded by a later
-- correction or an erasure.
create function correction_is_resolved(number text, correction_row text) returns boolean language sql stable as $$
	select exists (
		select from public.orders o
		where o.order_number = number
			and (exists (select from public.applied_correction
					where order_id = o.id and public.row_position(row_key) >= public.row_position(correction_row))
				or exists (select from public.address_confirmation where order_id = o.id and correction_row = any(superseded_rows))
				or exists (select from public.address_correction -- version 0.3.0 records no superseded rows
					where order_id = o.id and caller is distinct from 'shop-outbox'
						and corrected_at > to_timestamp((public.row_position(correction_row))[1] / 1000.0))
				or exists (select from public.erased_order where order_id = o.id)))
$$;

-- The rejected correction rows that leave the address of an order in doubt.
create function failed_corrections(number text) returns text[] language sql stable as $$
	select array(
		select row_key
		from public.rejected_report r
		join public.rejected_row on report_id = r.id
		where coalesce(r.order_number, r.order_id::text) = number and r.kind = 'correction'
			and not public.correction_is_resolved(number, row_key))
$$;
