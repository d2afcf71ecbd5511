call lock_for_migration('processed_event');

alter table processed_event add column recipient_hash smallint;

-- The recipient's hash for each attempt that called a provider. It is no column of attempt, because version 0.14.0
-- prepares "select * from attempt", which a new column would fail in a transaction.
create table attempt_recipient (
    event_id       uuid not null references processed_event on delete cascade,
    number         integer not null,
    recipient_hash smallint not null,
    primary key (event_id, number)
);
