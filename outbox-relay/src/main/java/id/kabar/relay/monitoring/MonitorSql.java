package id.kabar.relay.monitoring;

import id.kabar.relay.outbox.OutboxSql;

/** The statements that measure the outbox. */
public final class MonitorSql {

  /**
   * A plan cached while the outbox was empty would scan the whole table for each bucket after a
   * burst. The settings end with the transaction, because the connection is shared.
   */
  static final String INDEX_SCANS_ONLY =
      """
      select set_config('enable_seqscan', 'off', true),
        set_config('enable_bitmapscan', 'off', true),
        set_config('enable_sort', 'off', true),
        set_config('jit', 'off', true),
        set_config('statement_timeout', '10s', true)
      """;

  /**
   * Counts in each bucket, up to a limit, the pending events and those that are due. Both counts
   * start where a claim would. Only where a bucket holds rejected events, which may wait before
   * that position, its pending ones are counted from the first.
   */
  public static final String BUCKETS =
      """
      select b.bucket, near.pending, ahead.due, refused.parked,
        coalesce(extract(epoch from now() - ahead.due_since), 0)::double precision, b.paused_at
      from outbox_bucket b
      cross join lateral (
      """
          + OutboxSql.START
          + """
          ) start
      cross join lateral (
        select count(*) > 0 as present, count(*) filter (where r.parked_at is not null) as parked
        from (
          select parked_at
          from outbox_event e
          where e.bucket = b.bucket and e.attempts > 0
          limit 1000) r
        offset 0) refused
      cross join lateral (
        select count(*) as pending
        from (
          select
          from outbox_event near
          where near.bucket = b.bucket
            and near.position > case when refused.present then 0 else start.position end
          order by near.position
          limit ?) e) near
      cross join lateral (
        select count(*) filter (where e.due) as due, min(e.since) filter (where e.due) as due_since
        from (
          select coalesce(e.replayed_at, e.created_at) as since, not refused.present or
      """
          + OutboxSql.DUE
          + """
            as due
          from (
            select *
            from outbox_event near
            where near.bucket = b.bucket and near.position > start.position
            order by near.position
            limit ?) e) e) ahead
      order by b.bucket
      """;

  /**
   * The server's own estimates; what keeps published rows from being cleaned; how many days of the
   * archive are made ahead; and who relays, as the relays' role may see its own sessions.
   */
  static final String OUTBOX =
      """
      select pg_stat_get_live_tuples('outbox_event'::regclass),
        pg_stat_get_dead_tuples('outbox_event'::regclass),
        greatest(
          age(pg_snapshot_xmin(pg_current_snapshot())::xid),
          max(age(session.backend_xmin)),
          (select max(age(xmin)) from pg_replication_slots)),
        (select count(*) from outbox_replay where finished_at is null),
        (select count(*)
          from pg_inherits i
          join pg_class c on c.oid = i.inhrelid
          where i.inhparent = 'outbox_archive'::regclass
            and c.relname ~ '^outbox_archive_[0-9]{8}$'
            and to_date(right(c.relname, 8), 'YYYYMMDD') > (now() at time zone 'UTC')::date),
        count(distinct split_part(session.application_name, '@', 2))
          filter (where session.application_name like 'outbox-relay-worker@%'),
        count(*) filter (where session.application_name like 'outbox-relay-worker@%')
      from pg_stat_activity session
      where session.datname = current_database()
      """;

  private MonitorSql() {}
}
