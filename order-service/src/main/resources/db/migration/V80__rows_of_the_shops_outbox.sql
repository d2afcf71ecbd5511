-- The failed rows of the shop's outbox behind a rejected report. Several rows and requests can share one report.
create table rejected_row (
	row_key   text    collate "C" not null,
	report_id bigint  not null references rejected_report on delete cascade,
	attempts  integer not null default 1, -- this row's share of the report's attempts
	primary key (row_key, report_id)
);

create index rejected_row_of_report on rejected_row (report_id);

-- The correction rows that were applied, so that a repeated row cannot undo a later correction.
create table applied_correction (
	order_id uuid not null references orders on delete cascade,
	row_key  text collate "C" not null,
	primary key (order_id, row_key)
);
