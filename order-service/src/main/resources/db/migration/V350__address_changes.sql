-- The log behind /corrected-orders. A reader's cursor is the token of the last change that it has read. Tokens are random,
-- so a database that knows one has the same changes before it, whatever was restored.
create table address_change (
	token uuid primary key default gen_random_uuid(),
	position bigint unique, -- assigned at the commit
	kind text not null check (kind in ('CORRECTION', 'ERASURE', 'REJECTED_CORRECTION')),
	order_id uuid,
	report_id bigint
);

create sequence address_change_position owned by address_change.position;

-- Running instances lock these tables in several orders. Giving up early and starting again avoids a deadlock with them.
set local lock_timeout = '100ms';
do $$
begin
	loop
		begin
			lock table address_confirmation, erased_order, rejected_report in share row exclusive mode;
			exit;
		exception when lock_not_available then
			perform pg_sleep(0.2);
		end;
	end loop;
end $$;
set local lock_timeout = default;

insert into address_change (position, kind, order_id, report_id)
select nextval('address_change_position'), kind, order_id, report_id
from (
	select 'CORRECTION', order_id, null::bigint, corrected_at from address_correction
	union all
	select 'CORRECTION', order_id, null, greatest(confirmed_at, recovered_at) from address_confirmation
	union all
	select 'ERASURE', order_id, null, erased_at from erased_order
	union all
	select 'REJECTED_CORRECTION', null, id, last_at from rejected_report where kind = 'correction'
) as change (kind, order_id, report_id, at)
group by kind, order_id, report_id
order by max(at);

analyze address_change;

-- Triggers, so that what 0.10.0 writes is logged too.
create function log_address_change() returns trigger language plpgsql as $$
begin
	if tg_argv[0] = 'REJECTED_CORRECTION' then
		insert into public.address_change (kind, report_id) values (tg_argv[0], new.id);
	else
		insert into public.address_change (kind, order_id) values (tg_argv[0], new.order_id);
	end if;
	return null;
end $$;

-- Every correction also writes this table.
create constraint trigger log_address_change after insert or update on address_confirmation
initially deferred for each row execute function log_address_change('CORRECTION');

create constraint trigger log_address_change after insert on erased_order
initially deferred for each row execute function log_address_change('ERASURE');

create constraint trigger log_address_change after insert on rejected_report
initially deferred for each row when (new.kind = 'correction') execute function log_address_change('REJECTED_CORRECTION');

create function assign_position() returns trigger language plpgsql set enable_seqscan = off as $$
begin
	-- Held until the commit is visible, so no change can appear behind one that a reader has seen. It is the transaction's
	-- last lock, because a deferred trigger that another has queued runs after all those that the statements have queued.
	perform pg_advisory_xact_lock(hashtext('address_change'));
	update public.address_change set position = nextval('public.address_change_position') where token = new.token;
	return null;
end $$;

create constraint trigger assign_position after insert on address_change
initially deferred for each row execute function assign_position();
