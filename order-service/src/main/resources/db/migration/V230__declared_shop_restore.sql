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
