create table applied_row (
	row_key text collate "C" primary key,
	done_ms bigint not null -- by the clock of the shop's database
);

create index applied_row_by_age on applied_row (done_ms);

create table event_origin (
	event_id  uuid primary key,
	headers   json not null,
	stored_at timestamptz not null default now()
);

create index event_origin_by_age on event_origin (stored_at);

create table row_comparison (
	only_row         boolean primary key default true check (only_row),
	compared_ms      bigint,      -- this database has the rows that were done by then, by the shop's clock
	compared_at      timestamptz,
	untraced_at      timestamptz, -- the latest sign of a report that the shop's table cannot bring back
	older_version_at timestamptz  -- the latest sign of a reader that neither marked nor recorded its rows
);

insert into row_comparison default values;

-- Changes with every restart, failover and restore.
create function orders_server() returns text language sql stable
return extract(epoch from pg_postmaster_start_time())::text || '/' || pg_relation_filepath('applied_row');

-- Whether the shop's table, as far as Kabar can tell, has every report that a restore at this time has lost.
create function table_has_all_reports(restored_at timestamptz) returns boolean language sql stable
return (select coalesce(compared_at >= restored_at, false)
		and coalesce(untraced_at < restored_at - interval '30 days', true)
		and coalesce(older_version_at < restored_at, true)
	from row_comparison);
