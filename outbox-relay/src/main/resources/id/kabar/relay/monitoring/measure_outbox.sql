-- Measures the outbox as a whole, without reading its events.
select pg_stat_get_live_tuples('outbox_event'::regclass) as estimated_rows,
  pg_stat_get_dead_tuples('outbox_event'::regclass) as dead_rows,
  -- The oldest snapshot keeps vacuum from removing the rows of published events.
  greatest(
    age(pg_snapshot_xmin(pg_current_snapshot())::xid),
    max(age(session.backend_xmin)),
    (select max(age(xmin)) from pg_replication_slots)) as oldest_xmin_age,
  (select count(*) from outbox_replay where finished_at is null) as replays,
  (select count(*)
    from pg_inherits i
    join pg_class c on c.oid = i.inhrelid
    where i.inhparent = 'outbox_archive'::regclass
      and c.relname ~ '^outbox_archive_[0-9]{8}$'
      and to_date(right(c.relname, 8), 'YYYYMMDD') > (now() at time zone 'UTC')::date
  ) as archive_days_ahead,
  -- All relays use one role, which may see its own sessions.
  count(distinct split_part(session.application_name, '@', 2))
    filter (where session.application_name like 'outbox-relay-worker@%') as relays,
  count(*) filter (where session.application_name like 'outbox-relay-worker@%') as workers
from pg_stat_activity session
where session.datname = current_database()
