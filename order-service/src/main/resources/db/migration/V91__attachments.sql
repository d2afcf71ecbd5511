-- The files that requests attach to emails. A row outlives its content, so that its event can be rebuilt.
create table attachment (
	event_id     uuid        not null,
	position     integer     not null, -- from 0, in the order of the request
	aggregate_id uuid        not null, -- the order, or the standalone email
	name         text,                 -- null once expired or erased
	content_type text        not null,
	size         integer     not null,
	sha256       text,                 -- null once erased
	content      bytea,                -- null once expired or erased
	created_at   timestamptz not null default now(),
	primary key (event_id, position)
);
-- Most files are compressed already, and a part of an uncompressed value can be read without the rest.
alter table attachment alter content set storage external;
create index attachment_by_aggregate on attachment (aggregate_id);
create index attachment_by_age on attachment (created_at) where content is not null;

-- Takes the ids of aggregates or of events.
create function erase_attachments(uuid[]) returns void language sql as $$
	update public.attachment
	set name = null, sha256 = null, content = null
	where (aggregate_id = any($1) or event_id = any($1)) and sha256 is not null
$$;

create function erase_attachments_of_order() returns trigger language plpgsql as $$
begin
	perform public.erase_attachments(array[new.order_id]);
	return null;
end $$;

-- A trigger, so that it also covers older versions of order-service.
create trigger attachments_erased after insert on erased_order
	for each row execute function erase_attachments_of_order();
