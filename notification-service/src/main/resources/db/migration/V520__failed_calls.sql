-- The latest failed call of each email, by which all instances compare replies. FailedCall describes the columns.
-- shared_at marks an email that is retried because three recipients got its refusal.
create table failed_call (
    event_id         uuid primary key references processed_event on delete cascade,
    at               timestamptz not null,
    recipient        smallint,
    blames_recipient boolean not null,
    signature        integer,
    signature_since  timestamptz not null,
    witness          smallint,
    shared_at        timestamptz
);

create index failed_call_by_time on failed_call (at);
create index failed_call_by_signature on failed_call (signature, at) where signature is not null;
create index failed_call_shared on failed_call (shared_at) where shared_at is not null;

create function last_accepted_at() returns timestamptz language sql stable as $$
    -- Not the shop's copy: an account in a sandbox may mail only its owner. A later time precedes a clock's setback.
    select coalesce(max(sent_at), '-infinity')
    from processed_event
    where state = 'SENT' and copy_of is null and sent_at <= now() + interval '1 minute'
$$;
