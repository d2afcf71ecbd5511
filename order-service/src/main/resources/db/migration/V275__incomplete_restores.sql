-- The audit entry of a restore has a reason if its lost rows had expired. That says nothing about other restores.
create or replace function table_has_all_reports(restored_at timestamptz) returns boolean language sql stable
return (select coalesce(compared_at >= restored_at, false)
		and coalesce(untraced_at < restored_at - interval '30 days', true)
		and coalesce(older_version_at < restored_at, true)
		and not exists (select from outbox_audit where action = 'restore' and at = restored_at and reason is not null)
	from row_comparison);
