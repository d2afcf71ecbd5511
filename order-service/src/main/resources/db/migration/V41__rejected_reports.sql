-- Reports that were rejected, and neither repeated successfully nor dismissed. Holds no personal data.
create table rejected_report (
	id           bigint      generated always as identity primary key,
	kind         text        not null,
	order_id     uuid,                 -- from the request's path; the order may not exist
	order_number text        collate "C",
	reference    text        collate "C",
	attempts     integer     not null default 1,
	first_at     timestamptz not null default now(),
	last_at      timestamptz not null default now(),
	problem      json        not null  -- status, type, detail and errors of the latest attempt
);

create unique index rejected_report_once
	on rejected_report (coalesce(order_number, order_id::text), kind, reference) nulls not distinct;
