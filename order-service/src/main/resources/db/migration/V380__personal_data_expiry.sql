-- First, because a search locks this view before it locks orders.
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
		$$(created_at, id) where recipient not in ('erased@kabar.invalid', 'expired@kabar.invalid')$$)
) as wanted (name, relation, content)
where not exists (select from pg_index where indexrelid = to_regclass(name) and indisvalid);

-- Running instances lock these tables in several orders. Giving up early and starting again avoids a deadlock with them.
set local lock_timeout = '100ms';
do $$
begin
	loop
		begin
			-- A concurrent index build would wait for this transaction forever, and keep its lock. order-service starts it again.
			perform pg_stat_clear_snapshot();
			perform pg_cancel_backend(pid) from pg_stat_progress_create_index
			where datname = current_database() and relid in ('orders'::regclass, 'email_request'::regclass)
				and command = 'CREATE INDEX CONCURRENTLY';
			lock table orders, email_request, shipment in access exclusive mode;
			exit;
		exception when lock_not_available then
			perform pg_sleep(0.2);
		end;
	end loop;
end $$;
set local lock_timeout = default;

-- An expired order has the address expired@kabar.invalid, and the digests of all its addresses in expired_emails, where
-- no search or erasure reads them. A correction moves them to former_emails, and leaves data_expired_at.
alter table orders add column expired_emails text[], add column data_expired_at timestamptz;
alter table email_request add column data_expired_at timestamptz;

-- Whether an erasure or an expiry has removed its tracking number or URL.
alter table shipment add column tracking_removed boolean not null default false;

-- The orders that have personal data, with the time of Kabar's latest record about each. paid_at is the shop's time if
-- payment_recorded_at is set.
create view expiring_order as
select id, created_at, greatest(
	created_at,
	coalesce(payment_recorded_at, paid_at),
	last_event_at,
	(select max(recorded_at) from order_change where order_id = o.id),
	(select max(corrected_at) from address_correction where order_id = o.id),
	(select greatest(confirmed_at, recovered_at) from address_confirmation where order_id = o.id)) as latest_record_at
from orders o
where customer_email not in ('erased@kabar.invalid', 'expired@kabar.invalid');

-- Only in a new installation: locks on several tables could deadlock with the previous release.
do $$
declare
	missing record;
begin
	for missing in select * from pending_index where pg_relation_size('orders') + pg_relation_size('email_request') = 0 loop
		execute 'create index ' || missing.definition;
	end loop;
end $$;
