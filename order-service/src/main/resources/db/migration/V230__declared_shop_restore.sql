-- The time of the first restore since the shop's table was last compared with this database; null if there is none.
create function uncompared_restore() returns timestamptz language sql stable
return (select min(at) from outbox_audit, row_comparison where action = 'restore' and at > coalesce(compared_at, '-infinity'));

-- Declares that the shop's database has gone back too, as restore.sh --shop-restored does. Call it while order-service is stopped.
create function declare_shop_restore() returns void language sql as $$
	insert into public.outbox_audit (operator, action, selected, count)
	select current_user, 'restore', to_json(coalesce(
		(select max(created_at) from public.orders), (select min(installed_on) from public.flyway_schema_history))) #>> '{}', 0;
	update public.row_comparison set untraced_at = clock_timestamp();
$$;

-- restore.sh has declared it for a dump without row_comparison.
update row_comparison set untraced_at = now() where exists (select from outbox_audit where action = 'restore' and count = 1);

-- The runbook of version 0.4.0 declares it by setting untraced_at. order-service sets that too, but not with psql.
create function declare_shop_restore_by_update() returns trigger language plpgsql as $$
begin
	perform public.declare_shop_restore() where public.uncompared_restore() is null;
	return null;
end
$$;

create trigger declare_shop_restore after update of untraced_at on row_comparison
for each row when (current_setting('application_name') = 'psql' and new.untraced_at = now())
execute function declare_shop_restore_by_update();
