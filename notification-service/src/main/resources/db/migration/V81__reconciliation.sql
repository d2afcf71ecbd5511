-- The cursor into order-service's event feed. It is stored with the ledger, so a restore rewinds both.
create table reconciliation (
    only_row     boolean primary key default true constraint reconciliation_only_row check (only_row),
    covered_from timestamptz not null default now(), -- earlier events are never recovered
    feed_cursor  bigint not null default (extract(epoch from now()) * 1000000)::bigint,
    leased_by    uuid,
    leased_at    timestamptz,
    succeeded_at timestamptz,
    recovered_at timestamptz,
    problem      text
);

insert into reconciliation default values;

-- Every event of the feed that should cause an email, with its last known status.
create table expected_event (
    event_id     uuid primary key,
    order_id     uuid not null,
    occurred_at  timestamptz not null,
    status_at    timestamptz not null default now(),
    recovered_at timestamptz,
    type         text not null,
    status       text not null constraint expected_event_status check (status in
        ('UNPUBLISHED', 'UNREAD', 'MISSING', 'QUEUED', 'DEAD_LETTER', 'SENT', 'DISCARDED', 'ERASED')),
    pending      boolean not null generated always as (status not in ('SENT', 'DISCARDED', 'ERASED')) stored
) with (autovacuum_vacuum_scale_factor = 0.02);

create index expected_event_pending on expected_event (status, occurred_at, event_id) where pending;
create index expected_event_finished on expected_event (occurred_at) where not pending;
create index expected_event_lost on expected_event (order_id) where recovered_at is not null or status = 'MISSING';

-- The same rows counted per hour, so that a balance does not read them all.
create table expected_event_count (
    hour      timestamptz not null,
    status    text not null,
    recovered boolean not null,
    events    bigint not null,
    primary key (hour, status, recovered)
);

create function count_expected_events() returns trigger language plpgsql as $$
begin
    insert into expected_event_count as c
    select date_trunc('hour', occurred_at, 'UTC'), status, recovered_at is not null, count(*) * tg_argv[0]::integer
    from changed
    group by 1, 2, 3
    on conflict (hour, status, recovered) do update set events = c.events + excluded.events;
    return null;
end $$;

create trigger count_inserted after insert on expected_event
    referencing new table as changed execute function count_expected_events('1');
create trigger count_updated_from after update on expected_event
    referencing old table as changed execute function count_expected_events('-1');
create trigger count_updated_to after update on expected_event
    referencing new table as changed execute function count_expected_events('1');
create trigger count_deleted after delete on expected_event
    referencing old table as changed execute function count_expected_events('-1');
