-- Emails with large attachments form a queue of their own. Every email enters as a small one, and the claim moves it.
alter table inbox add column large boolean not null default false;

-- A claim skips the other queue within the index, and statements on both queues still read it in order.
create index inbox_due_by_size on inbox (due_at, large);
drop index inbox_due;
alter index inbox_due_by_size rename to inbox_due;

-- The large queue is usually empty, and its poll must not walk a backlog of small emails.
create index inbox_large_due on inbox (due_at) where large;

-- The size of an email's attachments, or null if it has none. fixed_bytes maps event types to the size of their fixed
-- attachments. The payload is searched and not parsed, because one invalid payload would fail every claim; a field of
-- the same name in the shop's data can only overstate the size.
create function attachment_bytes(payload bytea, type text, fixed_bytes jsonb) returns bigint language sql stable
return (select sum(bytes)::bigint
        from (select max(found[1]::bigint)
              from regexp_matches(encode(payload, 'escape'), '"attachmentBytes"\s*:\s*([0-9]{1,10})', 'g') found
              where position('"attachmentBytes"' in payload) > 0
              union all
              select max(value::bigint) from jsonb_each_text(fixed_bytes) where key = type or type is null) sizes (bytes));
