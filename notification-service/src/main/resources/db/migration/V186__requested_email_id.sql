-- The id of a requested email, or null for any other payload. The id is near the start of the payload, which is searched
-- and not parsed, because it may not be JSON.
create function requested_email_id(payload bytea) returns uuid language sql immutable
return case when position('"emailId"' in substring(payload for 256)) > 0 -- saves the regular expression
            then substring(encode(substring(payload for 256), 'escape')
                           from '"emailId": ?"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})"')::uuid
       end;

-- Every instance searches both tables for erased emails every few seconds. Other emails get no index entry.
create index inbox_by_email on inbox (requested_email_id(payload)) where requested_email_id(payload) is not null;
create index dead_letter_by_email on dead_letter (requested_email_id(payload)) where requested_email_id(payload) is not null;
