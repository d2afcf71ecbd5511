-- Indexes hold the results of these functions, so a changed definition needs a new name and new indexes.
-- They only narrow the rows; the address's pattern decides.

-- What all spellings of a text share, whatever their case, Unicode composition and quotes: its ASCII letters, digits and @.
create function address_key(text) returns text
language plpgsql immutable strict parallel safe as $$
begin
	if getdatabaseencoding() <> 'UTF8' then -- others cannot normalize; the planner would evaluate both branches of a case
		return '@';
	end if;
	return regexp_replace(lower(normalize(replace($1, '%40', '@'), NFD) collate "C"), '[^a-z0-9@]', '', 'g');
end $$;

-- An erased address is a salted digest, which no key can find, so all of them share the key 'erased'.
create function address_keys(variadic text[]) returns text[]
language sql immutable strict parallel safe
return array(
	select address_key(address) from unnest($1) address
	union
	select 'erased' from unnest($1) address where address like '%@kabar.invalid');

create function address_beginnings(text[]) returns text[]
language sql immutable strict parallel safe
return array(
	select left(lower(address collate "C"), n)
	from unnest($1) address, generate_series(1, length(address)) n
	where address not like '%@kabar.invalid');

-- The endings of what precedes each @. A text that mentions an address has all of that address's endings.
create function name_endings(text) returns text[]
language sql immutable strict parallel safe
return array(
	select distinct right(name[1], n)
	from regexp_matches(address_key($1), '([^@]{0,16})@', 'g') name, generate_series(0, 16) n);

-- Without fastupdate, because every query would read the whole list of pending entries.
-- The planner would ignore "former_emails is not null" in its estimate, and prefer orders_with_former_emails. That index and
-- those "with_international" serve the previous release, and this one until its own are built.
create or replace view pending_index as
select name, relation, format('%I on %I %s', name, relation, content) as definition
from (values
	('orders_by_address', 'orders', '(lower(customer_email collate "C"), created_at)'),
	('email_request_by_address', 'email_request', '(lower(recipient collate "C"), created_at)'),
	('orders_by_former_address', 'orders',
		$$using gin (address_keys(variadic former_emails), address_beginnings(former_emails)) with (fastupdate = off) where former_emails <> '{}'$$),
	('email_redirect_by_address', 'email_redirect',
		'using gin (address_keys(variadic former_emails || recipient), address_beginnings(former_emails || recipient)) with (fastupdate = off)'),
	('orders_by_international_address', 'orders',
		$$(address_key(customer_email)) where customer_email || lower(customer_email) ~ '[^ -~]'$$),
	('email_request_by_international_address', 'email_request',
		$$(address_key(recipient)) where recipient || lower(recipient) ~ '[^ -~]'$$),
	('email_request_by_international_concerned', 'email_request',
		$$(address_key(concerns)) where concerns || lower(concerns) ~ '[^ -~]'$$),
	('refund_by_mention', 'refund', $$using gin (name_endings(reason)) with (fastupdate = off) where reason like '%@%'$$),
	('address_correction_by_mention', 'address_correction',
		'using gin (name_endings(reason), name_endings(requested_by)) with (fastupdate = off)'),
	('outbox_audit_by_mention', 'outbox_audit', 'using gin (name_endings(reason)) with (fastupdate = off)'),
	('outbox_replay_by_mention', 'outbox_replay', 'using gin (name_endings(reason)) with (fastupdate = off)')
) as wanted (name, relation, content)
where not exists (select from pg_index where indexrelid = to_regclass(name) and indisvalid);

-- Only in a new installation: locks on several tables could deadlock with the previous release.
do $$
declare
	missing record;
begin
	for missing in select * from pending_index where pg_relation_size('orders') + pg_relation_size('email_request') = 0 loop
		execute 'create index ' || missing.definition;
	end loop;
end $$;
