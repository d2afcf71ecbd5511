-- The rows and the outcome of an event arrive in either order. They share an entry, so the later one sees the other.
create table row_outcome (
    event_id   uuid primary key,
    row_keys   text[] not null default '{}',
    outcome    text,
    due        boolean not null default false,
    changed_at timestamptz not null default clock_timestamp()
);

create index row_outcome_by_age on row_outcome (due, changed_at);
