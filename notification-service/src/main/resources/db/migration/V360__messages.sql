-- The stored size of a message that the shop has written, or null for any other email. Searched, as in attachment_bytes.
create function message_bytes(payload bytea) returns bigint language sql immutable
return case when position('"messageBytes"' in payload) > 0
            then substring(encode(payload, 'escape') from '"messageBytes"\s*:\s*([0-9]{1,10})')::bigint
       end;
