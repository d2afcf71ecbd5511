-- Reports are matched by the event id in their metadata, and resolve unknown outcomes.
alter table delivery_report
    add column reported_event_id uuid,                          -- from the metadata; event_id is set once it is matched
    add column evidence          boolean not null default false, -- this report marked the email sent
    drop constraint delivery_report_kind,
    -- Existing rows passed the narrower check, so the table is not scanned under this lock.
    add constraint delivery_report_kind
        check (kind in ('ACCEPTED', 'DELIVERED', 'DELAYED', 'BOUNCED', 'FAILED', 'COMPLAINED')) not valid;

-- When the provider's records are next searched for an email whose outcome is unknown.
create table message_search (
    event_id uuid primary key references processed_event on delete cascade,
    due_at   timestamptz not null
);
