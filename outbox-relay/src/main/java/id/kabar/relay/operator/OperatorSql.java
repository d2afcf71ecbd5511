package id.kabar.relay.operator;

/** The statements of operators; {@link Criteria} select the events. */
final class OperatorSql {

  /** The selected parked events. */
  private static final String SELECTED =
      """
      where e.attempts > 0 and e.parked_at is not null
        and (:id::uuid is null or e.id = :id::uuid)
        and (:eventType::text is null or e.event_type = :eventType)
        and (:aggregateId::text is null or e.aggregate_id = :aggregateId)
        and (:error::text is null or strpos(e.last_error, :error) > 0)
      """;

  static final String PARKED =
      """
      select e.id, e.position, e.aggregate_type, e.aggregate_id, e.event_type, e.created_at,
        e.attempts, e.parked_at, e.last_error as error
      from outbox_event e
      """
          + SELECTED
          + """
        and e.position > :after
      order by e.position
      limit :limit
      """;

  static final String COUNT_PARKED =
      """
      select count(*)
      from outbox_event e
      """
          + SELECTED;

  static final String RETRY_PARKED =
      """
      update outbox_event e
      set attempts = 0, due_at = null, parked_at = null
      """
          + SELECTED;

  static final String DISCARD_PARKED =
      """
      delete from outbox_event e
      """
          + SELECTED;

  static final String AUDIT =
      """
      insert into outbox_audit (operator, action, selected, count, reason)
      values (?, ?, ?, ?, ?)
      """;

  static final String NOTIFY =
      """
      notify outbox
      """;

  /** One operator at a time: two that lock the same buckets in different orders would deadlock. */
  static final String SERIALIZE_OPERATORS =
      """
      select pg_advisory_xact_lock(hashtext('outbox_operator'))
      """;

  static final String LAST_PAUSE =
      """
      select b.paused_at as since, a.operator, a.reason
      from outbox_bucket b
      left join lateral (
        select operator, reason from outbox_audit where action = 'pause' order by at desc limit 1) a
        on true
      where b.paused_at is not null
      order by b.bucket
      limit 1
      """;

  /** Waits for the batches under way, which hold their buckets; then no relay gets any. */
  static final String PAUSE =
      """
      with all_of_them as (select bucket from outbox_bucket order by bucket for update)
      update outbox_bucket b
      set paused_at = now()
      from all_of_them
      where b.bucket = all_of_them.bucket and b.paused_at is null
      """;

  static final String RESUME =
      """
      with all_of_them as (select bucket from outbox_bucket order by bucket for update)
      update outbox_bucket b
      set paused_at = null
      from all_of_them
      where b.bucket = all_of_them.bucket and b.paused_at is not null
      """;

  static final String COUNT_REPLAYABLE =
      """
      select count(*)
      from (
        select from outbox_replayable(:id::uuid, :aggregateId::text, :eventType::text,
          :publishedFrom::timestamptz, :publishedBefore::timestamptz, :firstId::uuid, :lastId::uuid)
        limit :most) meant
      """;

  static final String START_REPLAY =
      """
      select outbox_replay_start(:operator, :reason, :selected, :perSecond, :most, :id::uuid,
        :aggregateId::text, :eventType::text, :publishedFrom::timestamptz,
        :publishedBefore::timestamptz, :firstId::uuid, :lastId::uuid)
      """;

  static final String REPLAYS =
      """
      select id, operator, reason, selected, events, sent, per_second, started_at, finished_at, cancelled
      from outbox_replay
      where :id::bigint is null or id = :id
      order by id desc
      limit :limit
      """;

  private OperatorSql() {}
}
