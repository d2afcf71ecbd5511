-- Both functions read the payload, so they hold for a row of any origin: Kafka, a replay, a resend or version 0.3.0.
-- A plugin's event may use the same field names for anything, and a dead letter's payload may be any bytes.
create function email_expiry(payload bytea) returns timestamptz language plpgsql immutable strict as $$
begin
	if position('"expiresAt"' in payload) = 0 then
		return null;
	end if;
	begin
		return (select substring(event ->> 'expiresAt' from '^\d{4}-\d\d-\d\dT[\d:.]+Z$')::timestamptz
		        from cast(convert_from(payload, 'UTF8') as json) event
		        where event ->> 'emailId' is not null and event ->> 'kind' is not null);
	exception when data_exception or statement_too_complex then
		return null;
	end;
end $$;

create function is_secret_email(payload bytea) returns boolean language plpgsql immutable strict as $$
begin
	if position('"secret"' in payload) = 0 or public.email_expiry(payload) is null then
		return false;
	end if;
	return convert_from(payload, 'UTF8')::json ->> 'secret' is not distinct from 'true';
end $$;

create index inbox_by_expiry on inbox (email_expiry(payload)) where email_expiry(payload) is not null;
create index inbox_secret_due on inbox (due_at, large) where is_secret_email(payload);

-- An expired email is a discarded dead letter, which version 0.3.0 also treats as finished.
alter table dead_letter add column expired_at timestamptz;

create index dead_letter_by_expiry on dead_letter (email_expiry(payload))
	where state = 'OPEN' and email_expiry(payload) is not null;
create index dead_letter_expired on dead_letter (expired_at) where expired_at is not null;

-- The caller has locked the emails, and has withdrawn those that were waiting.
create function expire_dead_letters(events uuid[]) returns integer language plpgsql set enable_seqscan = off as $$
begin
	-- A forced replay that came too late has not removed the doubt.
	update processed_event
	set unknown_since = overridden_unknown_since, unknown_provider = 'unknown'
	where event_id = any(events) and unknown_since is null and overridden_unknown_since is not null;

	update dead_letter set expired_at = now() where event_id = any(events);
	return discard_dead_letters(
		array(select id from dead_letter where event_id = any(events)), 'notification-service', 'the email expired', withdrawn => true);
end $$;
