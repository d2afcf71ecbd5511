-- An export reads the requested emails by time if a large share of the orders is the customer's.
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
	('outbox_replay_by_mention', 'outbox_replay', 'using gin (name_endings(reason)) with (fastupdate = off)'),
	('orders_with_personal_data', 'orders',
		$$(created_at, id) where customer_email not in ('erased@kabar.invalid', 'expired@kabar.invalid')$$),
	('email_request_with_personal_data', 'email_request',
		$$(created_at, id) where recipient not in ('erased@kabar.invalid', 'expired@kabar.invalid')$$),
	('email_request_of_order_by_time', 'email_request', '(created_at, id) where order_id is not null')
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
