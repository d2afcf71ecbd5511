-- What the queue needs to know about an email, from the top-level fields of its payload. A payload may be any bytes;
-- a malformed field counts as absent. A size is null if the email has no files, or is no message.
create function read_payload(payload bytea, type text,
                             out priority text, out expires_at timestamptz, out file_size bigint, out message_size bigint,
                             out branded boolean, out confidential boolean)
language plpgsql immutable as $$
declare
    size constant text := '^[0-9]{1,10}$';
    event record;
begin
    priority := 'ORDINARY';
    branded := false;
    confidential := false;
    if position('"emailId"' in payload) + position('"attachmentBytes"' in payload) + position('"brand"' in payload) = 0 then
        return; -- saves parsing most events of orders
    end if;
    begin
        -- PostgreSQL rejects the escapes of NUL and of an unpaired surrogate, even in a field that is not read.
        select * into event
        from json_to_record(regexp_replace(convert_from(payload, 'UTF8'), '\\u(000|[dD][[:xdigit:]]{2})', '\\u002', 'g')::json)
            as fields ("emailId" text, "attachmentBytes" json, "messageBytes" json, brand text, bulk json, private json);
    exception when data_exception or statement_too_complex then
        return;
    end;
    expires_at := email_expiry(payload);
    file_size := substring(event."attachmentBytes"::text from size);
    message_size := case when event."emailId" is not null then substring(event."messageBytes"::text from size) end;
    priority := case when is_secret_email(payload) then 'SECRET'
                     when message_size is not null and event.bulk::text = 'true' then 'BULK'
                     else 'ORDINARY'
                end;
    branded := (type like 'id.kabar.%' and event.brand is not null) is true;
    confidential := (priority = 'SECRET' or (message_size > 0 and event.private::text = 'true')) is true;
end $$;

-- The claim of version 0.5.0 selects all columns, and adds secret, bytes, attachment_bytes, status and turn.
alter table inbox
    add column priority text not null default 'ORDINARY',
    add column expires_at timestamptz,
    add column file_size bigint,
    add column message_size bigint,
    add column branded boolean not null default false,
    add column confidential boolean not null default false;

-- A trigger also covers the rows that older versions write.
create function fill_inbox_columns() returns trigger language plpgsql as $$
begin
    select * into new.priority, new.expires_at, new.file_size, new.message_size, new.branded, new.confidential
    from read_payload(new.payload, new.type);
    return new;
end $$;

create trigger fill_inbox_columns before insert or update of payload on inbox
    for each row execute function fill_inbox_columns();

update inbox set payload = payload where read_payload(payload, type) is distinct from read_payload('', type);

-- Only this index has the due time in this form. Otherwise, statistics from before a newsletter would let the planner
-- choose inbox_due, and every claim would read the whole newsletter.
create index inbox_by_lane on inbox (priority, large, (due_at at time zone 'UTC'));
create index inbox_expiring on inbox (expires_at) where expires_at is not null;

comment on function attachment_bytes is 'Only versions up to 0.5.0 call this function.';
comment on function message_bytes is 'Only versions up to 0.5.0 call this function.';
comment on function is_branded_email is 'Only versions up to 0.5.0 call this function.';
comment on index inbox_by_expiry is 'Only versions up to 0.5.0 use this index.';
comment on index inbox_large_due is 'Only versions up to 0.5.0 use this index.';
comment on index inbox_ordinary_due is 'Only versions up to 0.5.0 use this index.';
comment on index inbox_secret_due is 'Only versions up to 0.5.0 use this index.';
