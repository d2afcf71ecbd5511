-- A plugin's event may use the field for anything, and a replayed dead letter's payload may be any bytes.
create function is_branded_email(type text, payload bytea) returns boolean language plpgsql immutable strict as $$
begin
	return type like 'id.kabar.%' and convert_from(payload, 'UTF8')::json ->> 'brand' is not null;
exception when data_exception or statement_too_complex then
	return false;
end $$;
