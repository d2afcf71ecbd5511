-- The audit entry of a restore has a reason if its lost rows had expired. That says nothing about other restores.
create or replace function table_has_all_reports(restored_at timestamptz) returns boolean language sql stable
return (select coalesce(compared_at >= restored_at, false)
		and coalesce(untraced_at < restored_at - interval '30 days', true)
		and coalesce(older_version_at < restored_at, true)
		and not exists (select from outbox_audit where action = 'restore' and at = restored_at and reason is not null)
	from row_comparison);

-- A restored row may say "sent" from before its bounce, which would close that bounce. So "failed" is written again.
create or replace function declare_shop_restore() returns void language sql as $$
	insert into public.outbox_audit (operator, action, selected, count)
	select current_user, 'restore', to_json(coalesce(
		(select max(created_at) from public.orders), (select min(installed_on) from public.flyway_schema_history))) #>> '{}', 0;
	update public.row_comparison set untraced_at = clock_timestamp();
	update public.row_outcome set due = true, changed_at = now() where outcome = 'failed' and row_keys <> '{}';
$$;
