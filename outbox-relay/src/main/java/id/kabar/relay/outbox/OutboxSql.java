package id.kabar.relay.outbox;

/**
 * Claims and marks events so that those of one order are published in the order of their commits,
 * with any number of relays (K-6): all of them are in one bucket, one worker at a time has it
 * {@linkplain #LOCK locked}, and {@linkplain #READ reads} it by position after that.
 *
 * <p>Sessions run in READ COMMITTED: each statement has a snapshot of its own.
 */
public final class OutboxSql {

  /**
   * The outbox is empty most of the time, and a plan made for an empty table would read it whole
   * when it is not: only index scans are allowed, and plans are made once. {@code enable_memoize}
   * is off: each bucket occurs once per statement, so a cached result is never used.
   *
   * <p>Commits do not wait for the disk. What a crash of the database undoes of them was published
   * and is published again, in order, as after a crash of the relay.
   */
  public static final String SESSION =
      """
      select set_config('idle_in_transaction_session_timeout', ?, false),
        set_config('statement_timeout', ?, false),
        set_config('enable_seqscan', 'off', false),
        set_config('enable_bitmapscan', 'off', false),
        set_config('enable_sort', 'off', false),
        set_config('enable_memoize', 'off', false),
        set_config('plan_cache_mode', 'force_generic_plan', false),
        set_config('jit', 'off', false),
        set_config('synchronous_commit', 'off', false)
      """;

  /**
   * Whether event {@code e} may be published now: it is not parked, its time has come, and no
   * rejected event of its aggregate waits before it.
   */
  public static final String DUE =
      """
      e.parked_at is null and (e.due_at is null or e.due_at <= now())
            and not exists (
              select from outbox_event refused
              where refused.bucket = e.bucket and refused.aggregate_id = e.aggregate_id
                and refused.position < e.position and refused.attempts > 0
                and (refused.parked_at is not null or refused.due_at > now()))
      """;

  /**
   * The position behind which the due events of bucket {@code b} are: its {@linkplain Watermarks
   * watermark}, unless a rejected event has left the bucket since, or is due again. Takes the
   * counts of rejected events that have left, and the watermarks, of all buckets.
   */
  public static final String START =
      """
      select case
            when b.released = (?::bigint[])[b.bucket + 1] and not exists (
              select from outbox_event retried
              where retried.bucket + 0 = b.bucket and retried.parked_at is null
                and retried.due_at <= now())
            then (?::bigint[])[b.bucket + 1] else 0 end as position
          offset 0
      """;

  /**
   * Locks the free buckets whose first due event waits longest, and returns the position of that
   * event for each bucket. Searches a limited number of events per bucket. If none is due, it
   * returns the position of the last one searched, and the next claim continues there. The locked
   * buckets are noted in the session, where {@link #READ} finds them.
   */
  static final String LOCK =
      """
      with head as materialized (
        select b.bucket, b.released, head.position
        from outbox_bucket b
        cross join lateral (
      """
          + START
          + """
          ) start
        left join lateral (
          select e.position
          from (
            select near.*, row_number() over () as n
            from (
              select seen.bucket, seen.position, seen.aggregate_id, seen.parked_at, seen.due_at
              from outbox_event seen
              where seen.bucket = b.bucket and seen.position > start.position
              order by seen.position
              limit ?) near) e
          where e.n = ? or
      """
          + DUE
          + """
          limit 1) head on true
        where b.paused_at is null),
      locked as (
        select b.bucket
        from head
        join outbox_bucket b on b.bucket = head.bucket
        where head.position is not null and b.paused_at is null
        order by head.position
        limit ?
        for update of b skip locked),
      noted as materialized (
        select set_config('relay.buckets', coalesce(array_agg(bucket)::text, '{}'), true),
          pg_snapshot_xmin(pg_current_snapshot())::text::bigint as oldest_running,
          case when ? then pg_current_xact_id()::text::bigint end as transaction
        from locked)
      select head.bucket, head.released, head.position, locked.bucket is not null,
        noted.oldest_running, noted.transaction
      from noted
      cross join head
      left join locked on locked.bucket = head.bucket
      order by head.position
      """;

  /**
   * A statement of its own: its snapshot is younger than the locks, so it sees what the previous
   * owner of a bucket has deleted. The locked buckets share the batch's events. Only where a bucket
   * holds rejected events, each event is searched for a rejected one before it. A payload larger
   * than the given size is left out and read by {@link #PAYLOAD}, so that a batch of large events
   * never is in memory whole; its size is told without turning it into text, unless it is
   * compressed.
   */
  static final String READ =
      """
      select b.bucket, e.position, e.id, e.aggregate_type, e.aggregate_id, e.event_type,
        case when e.bytes <= ? then e.payload end, e.bytes, e.headers, e.created_at, e.ctid
      from unnest(current_setting('relay.buckets')::smallint[]) as claimed (bucket)
      cross join lateral (
        select b.bucket, start.position, exists (
            select from outbox_event refused
            where refused.bucket = b.bucket and refused.attempts > 0) as holds_refused
        from outbox_bucket b
        cross join lateral (
      """
          + START
          + """
          ) start
        where b.bucket = claimed.bucket
        offset 0) b
      cross join lateral (
        select e.position, e.id, e.aggregate_type, e.aggregate_id, e.event_type,
          e.payload, e.headers, e.created_at, e.ctid,
          case when pg_column_compression(e.payload) is null then pg_column_size(e.payload)
            else octet_length(e.payload::text) end as bytes
        from (
          select near.*, near.ctid
          from outbox_event near
          where near.bucket = b.bucket and near.position > b.position
          order by near.position
          limit ?) e
        where not b.holds_refused or
      """
          + DUE
          + """
        order by e.position
        limit greatest(1, ? / greatest(1, cardinality(current_setting('relay.buckets')::smallint[])))
      ) e
      """;

  /**
   * Both at once, as each time that a relay and its database wait for each other's answer costs an
   * event more than what is done meanwhile. They remain two statements with a snapshot each.
   */
  static final String CLAIM = LOCK + ";" + READ;

  static final String PAYLOAD =
      """
      select payload
      from outbox_event
      where bucket = ? and position = ?
      """;

  /**
   * One statement, so that an event is in the outbox or in the archive, never in both or none. It
   * goes to where {@link #READ} found the events, to all of them in one scan: a scan for each would
   * ask the system every time how long the table is, for half of what settling costs. An event that
   * somebody has changed since is not there any more, and not marked. Unless as many were found as
   * were confirmed, it divides by zero: an error, behind which nothing is executed.
   */
  static final String MARK_PUBLISHED =
      """
      with settled as (
        delete from outbox_event
        where ctid = any (?::tid[])
        returning id, position, aggregate_type, aggregate_id, event_type, payload, headers,
          created_at, replayed_at),
      archived as (
        insert into outbox_archive (published_at, id, position, aggregate_type, aggregate_id,
          event_type, payload, headers, created_at, replayed_at, partition, "offset")
        select clock_timestamp(), id, position, aggregate_type, aggregate_id, event_type,
          case when kept and replayed_at is null then payload end,
          case when kept and replayed_at is null then headers end,
          created_at, replayed_at, partition, "offset"
        from settled
        join unnest(?::bigint[], ?::integer[], ?::bigint[])
          as confirmed (position, partition, "offset") using (position)
        cross join (select ?::boolean) as setting (kept)
        returning 1)
      select 1 / (count(*) = ?)::integer
      from archived
      """;

  /** At once, for the same reason as {@link #CLAIM}. */
  static final String MARK_PUBLISHED_AND_COMMIT = MARK_PUBLISHED + "; commit";

  /** Tried again after 1 s, 4 s, 16 s … at most 5 min, by the database's clock alone. */
  static final String REJECT =
      """
      update outbox_event e
      set attempts = e.attempts + 1,
        last_error = left(r.error, 500),
        parked_at = case when r.hopeless or e.attempts + 1 >= ? then clock_timestamp() end,
        due_at = clock_timestamp() + least(4 ^ least(e.attempts, 10), 300) * interval '1 second'
      from unnest(?::smallint[], ?::bigint[], ?::text[], ?::boolean[])
        as r (bucket, position, error, hopeless)
      where e.bucket = r.bucket and e.position = r.position
      returning e.id, e.parked_at is not null
      """;

  private OutboxSql() {}
}
