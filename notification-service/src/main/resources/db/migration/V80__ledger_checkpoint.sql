-- Detects that this database went back in time. The checkpoint advances when emails are sent and is copied to Kafka:
-- a copy that is ahead of this row proves that records of sent emails were lost.
create table ledger_checkpoint (
    only_row       boolean primary key default true constraint ledger_checkpoint_only_row check (only_row),
    position       bigint not null default 0, -- microseconds since 1970, strictly increasing
    provider       text,                      -- in use at that position
    server         text,                      -- ledger_server() at the last verification; null while reconciliation is off
    restarted_at   timestamptz,               -- a missing event from before this time may have been sent
    rewound_at     timestamptz,
    lost_until     timestamptz,               -- any event from before this time that the ledger lacks may have been sent
    doubt_provider text                       -- the provider that may have accepted those emails
) with (autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_scale_factor = 0);

insert into ledger_checkpoint default values;

-- Changes with every restart, failover and restore, physical or logical.
create function ledger_server() returns text language sql stable
return extract(epoch from pg_postmaster_start_time())::text || '/' || pg_relation_filepath('processed_event');

-- Part of every statement that claims an email, so that none is claimed between a failover and its detection.
create view ledger_state as
select server is null or server = ledger_server() as verified
from ledger_checkpoint
where only_row;

alter view claim_permission rename to provider_permission;

create view claim_permission as
select active and verified as active, probe and verified as probe, fallback and verified as fallback
from provider_permission, ledger_state;
