create or replace function assign_position() returns trigger language plpgsql set enable_seqscan = off as $$
begin
	-- statement_timeout does not apply at the commit. The sessions of a frozen instance would otherwise inherit this lock
	-- one after another, and each would hold it for another timeout.
	perform set_config('lock_timeout', (1000 * extract(epoch from least(
		nullif(current_setting('lock_timeout')::interval, '0'),
		nullif(current_setting('statement_timeout')::interval, '0'),
		interval '29 seconds')))::integer::text, true);
	-- Held until the commit is visible, so no change can appear behind one that a reader has seen. It is the transaction's
	-- last lock, because a deferred trigger that another has queued runs after all those that the statements have queued.
	perform pg_advisory_xact_lock(hashtext('address_change'));
	update public.address_change set position = nextval('public.address_change_position') where token = new.token;
	return null;
end $$;
