-- The indexes that are missing or incomplete. order-service builds them after its start, without blocking writes.
-- A migration cannot: "create index concurrently" would wait for the transaction that holds Flyway's lock.
create view pending_index as
select name, relation, format('%I on %I (lower(%I collate "C"), created_at)', name, relation, address) as definition
from (values ('orders_by_address', 'orders', 'customer_email'),
             ('email_request_by_address', 'email_request', 'recipient')) as wanted (name, relation, address)
where not exists (select from pg_index where indexrelid = to_regclass(name) and indisvalid);

do $$
declare
	missing record;
begin
	for missing in select * from pending_index where pg_relation_size(relation) = 0 loop -- takes no time
		execute 'create index ' || missing.definition;
	end loop;
end $$;
