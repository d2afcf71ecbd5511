-- Null for JSON that PostgreSQL cannot read, such as an escaped NUL character.
-- One such event must not fail a statement about the others.
create function address_of_event(payload bytea) returns text
language plpgsql stable strict as $$
begin
    return convert_from(payload, 'UTF8')::json ->> 'customerEmail';
exception when data_exception then
    return null;
end $$;
