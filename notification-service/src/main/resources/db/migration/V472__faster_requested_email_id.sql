-- The results are the same, so the indexes stay valid. Each email's insert and claim evaluate this four times, and the
-- form that order-service writes needs no regular expression.
create or replace function requested_email_id(payload bytea) returns uuid language plpgsql immutable strict as $$
declare
    start constant bytea := substring(payload for 256);
    place constant integer := position('"emailId"' in start);
    value text;
begin
    if place = 0 then
        return null;
    end if;
    value := encode(substring(start from place + 9 for 39), 'escape');
    if translate(value, '123456789abcdef', '000000000000000') = ':"00000000-0000-0000-0000-000000000000"' then
        return substring(value from 3 for 36)::uuid;
    end if;
    return substring(encode(start, 'escape') from '"emailId": ?"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})"')::uuid;
end $$;
