#!/usr/bin/env bash
# Replaces a service's tables with those of a dump, in one transaction: after any failure the database is unchanged.
# It needs only the service's own role, because it keeps the database, the schema and their privileges.
set -euo pipefail

declaration=true
pause=false
backup=
usage() {
  echo 'Usage: restore.sh [--pause] [--declare | --moved | --shop-restored] DATABASE_URL DUMP' >&2
  echo 'A restore of the notifications database pauses sending until "kabar reconcile --finish-restore".' >&2
  echo '--declare, for the notifications database: treat every unsent email as possibly sent.' >&2
  echo '--moved, for the notifications database: the dump is complete, and Kafka is new. Sending is not paused.' >&2
  echo '--pause, for the notifications database: pause sending even with --moved.' >&2
  echo "--shop-restored, for the orders database: the shop's outbox has gone back too." >&2
  echo 'Example: restore.sh postgresql://order_service@localhost:5432/orders orders.dump' >&2
  exit 2
}
while [[ ${1:-} == --* ]]; do
  case "$1 $declaration" in
    '--pause '*) pause=true ;;
    '--backup='*) backup=${1#*=} ;; # only "kabar restore" passes this, with the time of its backup
    '--declare true') declaration=declare_ledger_restore ;;
    '--moved true') declaration=declare_move ;;
    '--shop-restored true') declaration=declare_shop_restore ;;
    *) usage ;;
  esac
  shift
done
[ $# -eq 2 ] || usage
database=$1
dump=$2
finish='kabar reconcile --finish-restore'
[ -z "$backup" ] || finish='kabar restore FILE --continue'

drop_objects() {
  cat <<'SQL'
do $$
declare
  history constant regclass := to_regclass('public.flyway_schema_history');
  service constant oid := (select relowner from pg_class where oid = history);
  relations constant oid[] := array(
    select oid from pg_class where relnamespace in ('public'::regnamespace, 'pg_toast'::regnamespace) and relowner = service);
  routines constant oid[] := array(
    select oid from pg_proc where pronamespace = 'public'::regnamespace and proowner = service);
  types constant oid[] := array(
    select oid from pg_type where typnamespace = 'public'::regnamespace and typowner = service and typtype in ('d', 'e'));
  names text;
  command text;
begin
  select string_agg(distinct application_name, ', ') into names
  from pg_stat_activity
  where datname = current_database() and application_name ~ '^(order-service|outbox-relay|notification-service)';
  if names is not null then
    raise exception 'Services are still connected: %', names
      using hint = 'Stop all of their instances, and close the connections that a pooler keeps for them.';
  end if;

  -- "cascade" would drop whatever depends on the service's objects, but the dump restores only those and their parts.
  with recursive own (catalog, id) as (
    select 'pg_class'::regclass, unnest(relations)
    union
    select 'pg_proc'::regclass, unnest(routines)
    union
    select 'pg_type'::regclass, unnest(types)
    union
    select 'pg_statistic_ext'::regclass, oid from pg_statistic_ext where stxnamespace = 'public'::regnamespace and stxowner = service
    union
    select classid::regclass, objid from own join pg_depend on (refclassid, refobjid) = (catalog, id)
    where deptype = 'i'
      or deptype = 'a' and classid = any ('{pg_attrdef, pg_constraint, pg_policy, pg_rewrite, pg_trigger}'::regclass[])
  )
  select string_agg(distinct pg_describe_object(classid, objid, objsubid), ', ') into names
  from pg_depend
  where (refclassid, refobjid) in (table own) and (classid, objid) not in (table own);
  if names is not null then
    raise exception 'Other objects depend on those of the service: %', names
      using hint = 'Drop them, and create them again after the restore.';
  end if;

  if history is not null then
    perform set_config('kabar.first_migration', script, true) from public.flyway_schema_history where version = '1';
  end if;

  -- Without partitions, which the services create and drop daily.
  perform set_config('kabar.dropped_tables', array(
    select format('public.%I', relname) from pg_class
    where oid = any (relations) and relkind in ('r', 'p', 'v', 'm') and not relispartition order by relname)::text, true);

  for command in
    select format('drop %s if exists %s cascade', object.type, object.identity)
    from (
      select 'pg_class'::regclass, oid from pg_class where oid = any (relations) and relkind in ('r', 'p', 'v', 'm', 'S')
      union all
      select 'pg_proc'::regclass, unnest(routines)
      union all
      select 'pg_type'::regclass, unnest(types)
    ) owned (catalog, id), pg_identify_object(catalog, id, 0) object
    order by object.type = 'sequence' -- last, because an identity column's sequence goes only with its table
  loop
    execute command;
  end loop;
end $$;
SQL
}

# pg_restore 17 and newer sets a parameter that older servers reject.
load_dump() {
  pg_restore --schema=public --no-publications --file=- "$dump" | LC_ALL=C sed '1,30{/^SET transaction_timeout /d;}'
}

check_dump() {
  cat <<'SQL'
do $$
begin
  if to_regclass('public.flyway_schema_history') is null then
    raise exception 'The dump is not of a Kabar database';
  end if;
  if (select script from public.flyway_schema_history where version = '1') <> current_setting('kabar.first_migration', true) then
    raise exception 'The dump is of the database of another service';
  end if;
end $$;
SQL
}

# For the orders database. Reports after its newest order may be lost, which order-service shows until it has checked them.
audit_restore() {
  cat <<'SQL'
do $$
begin
  if to_regclass('public.outbox_audit') is not null then
    insert into public.outbox_audit (operator, action, selected, count)
    select current_user, 'restore', to_json(coalesce(
      (select max(created_at) from public.orders), (select min(installed_on) from public.flyway_schema_history))) #>> '{}', 0;
  end if;
end $$;
SQL
}

# This and the next do not call the SQL functions of the same names, which a dump of version 0.4.0 lacks.
declare_move() {
  echo "update public.ledger_checkpoint set server = 'moved';"
}

# order-service recognizes it by a time after that of the audit entry.
declare_shop_restore() {
  cat <<'SQL'
do $$
begin
  if to_regclass('public.row_comparison') is not null then
    update public.row_comparison set untraced_at = clock_timestamp();
  elsif to_regclass('public.outbox_audit') is not null then -- the migrations read this
    update public.outbox_audit set count = 1 where action = 'restore' and at >= now();
  end if;
  if to_regclass('public.row_outcome') is not null then -- a row may say "sent" from before its bounce
    update public.row_outcome set due = true, changed_at = now() where outcome = 'failed' and row_keys <> '{}';
  end if;
end $$;
SQL
}

# A dump of version 0.3.0 or older lacks the function.
declare_ledger_restore() {
  cat <<'SQL'
do $$
begin
  if to_regproc('public.declare_restore') is null then
    update public.ledger_checkpoint set server = 'restored';
  else
    perform public.declare_restore();
  end if;
end $$;
SQL
}

# So that an operator's pause outlasts the table that holds it. A damaged table must not prevent the restore.
note_pauses() {
  cat <<'SQL'
do $$
begin
  if to_regclass('public.provider_audit') is not null then
    perform set_config('kabar.paused_by', coalesce(manual_by, 'an operator'), true), set_config('kabar.pause_reason', manual_reason, true)
    from public.provider where manual = 'PAUSED';
  elsif to_regclass('public.outbox_bucket') is not null then
    perform set_config('kabar.paused_by', coalesce(operator, 'an operator'), true), set_config('kabar.pause_reason', reason, true)
    from (select from public.outbox_bucket where paused_at is not null limit 1) paused
    left join (select * from public.outbox_audit where action = 'pause' order by at desc limit 1) latest on true;
  end if;
exception when others then
  raise warning 'Cannot read whether an operator has paused Kabar, so a pause since the backup is lost: %', sqlerrm;
end $$;
SQL
}

require_notifications() {
  cat <<'SQL'
do $$
begin
  if to_regclass('public.provider_audit') is null then
    raise exception '--pause is for the notifications database';
  end if;
end $$;
SQL
}

# The commands end a pause whose operator begins with "the restore of", or whose reason is "restore".
# Such a pause must therefore not replace another one.
pause_sending() {
  cat <<'SQL'
select set_config('kabar.restore', :'restore_name', true), set_config('kabar.finish', :'restore_finish', true);
do $$
begin
  if to_regclass('public.provider_audit') is null then
    return;
  end if;
  with pause (operator, reason, age) as (
    select current_setting('kabar.paused_by', true), current_setting('kabar.pause_reason', true), 1
    union all
    select coalesce(manual_by, 'an operator'), coalesce(manual_reason, ''), 2 from public.provider where manual = 'PAUSED'),
  kept as (
    select * from pause where operator <> '' and operator not like 'the restore of %' order by reason = 'restore', age limit 1),
  audit as (
    insert into public.provider_audit (operator, manual, reason)
    select coalesce(operator, 'the restore of ' || current_setting('kabar.restore')), 'PAUSED',
           coalesce(reason, format('finish it with `%s`', current_setting('kabar.finish')))
    from (select) own left join kept on true
    where age is distinct from 2 -- the dump's pause is already in place
    returning *)
  update public.provider
  set (manual, manual_since, manual_by, manual_reason) = (audit.manual, audit.at, audit.operator, audit.reason)
  from audit;
  if current_setting('kabar.restore') = 'notifications' then -- "kabar restore" prints its own steps
    raise info 'Sending is paused. Start the services, and run `%`.', current_setting('kabar.finish');
  end if;
end $$;
SQL
}

keep_pause_of_relays() {
  cat <<'SQL'
do $$
begin
  if to_regclass('public.outbox_bucket') is not null and current_setting('kabar.paused_by', true) <> '' then
    update public.outbox_bucket set paused_at = now();
    insert into public.outbox_audit (operator, action, selected, count, reason)
    select current_setting('kabar.paused_by'), 'pause', 'all relays', count(*), nullif(current_setting('kabar.pause_reason'), '')
    from public.outbox_bucket;
    raise warning 'The relays are paused by %, and stay paused until `kabar outbox resume`.', current_setting('kabar.paused_by');
  end if;
end $$;
SQL
}

report_dropped_tables() {
  cat <<'SQL'
do $$
declare
  names constant text := (
    select string_agg(name, ', ') from unnest(current_setting('kabar.dropped_tables')::text[]) name
    where to_regclass(name) is null);
begin
  if names is not null then
    raise warning 'Dropped tables and views that are not in the dump: %', names;
  end if;
end $$;
SQL
}

# Takes the exit code of psql, which is 2 if it has no connection.
explain_failure() {
  if [ "$1" != 2 ]; then
    echo 'The restore failed. An error about the role of another service means that the dump is of its database.'
    return
  fi
  local script=orders.sql
  [[ $(pg_restore --list "$dump" 2>&1) != *' processed_event '* ]] || script=notifications.sql
  echo "The restore failed without a connection. If the database or its role does not exist, create it with databases/$script, and repeat this."
}

trap 'explain_failure "${PIPESTATUS[1]:-}" >&2' ERR

# If a step fails, psql receives no commit.
{
  echo 'begin; set statement_timeout = 0; set client_min_messages = warning;'
  note_pauses
  drop_objects
  load_dump
  check_dump
  audit_restore
  "$declaration"
  if "$pause"; then require_notifications; fi
  if "$pause" || [ "$declaration" != declare_move ]; then pause_sending; fi
  if [ -n "$backup" ]; then keep_pause_of_relays; fi
  report_dropped_tables
  echo 'commit;'
} | psql --no-psqlrc --quiet --set=ON_ERROR_STOP=on --output=/dev/null --dbname="$database" \
  --set=restore_name="${backup:-notifications}" --set=restore_finish="$finish"

echo "Restored $dump."
