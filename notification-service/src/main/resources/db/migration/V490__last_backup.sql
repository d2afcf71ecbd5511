-- When `kabar backup` last succeeded. Without a row, no backup is expected.
create table last_backup (
    only_row     boolean primary key default true check (only_row),
    completed_at timestamptz not null
);
