package id.kabar.orders.api.idempotency;

/** The statements of {@link StoredResponses}. */
final class IdempotencySql {

  // Held until the transaction ends. A second request under the key does not wait: it is rejected
  // with a request to retry, as is one whose key has the same hash. The word before the key sets
  // these locks apart from others of this database.
  static final String CLAIM =
      """
      select pg_try_advisory_xact_lock(hashtextextended('idempotent_answer ' || :key, 0))
      """;

  // A statement of its own after the claim: it sees what the claim's previous holder committed.
  static final String FIND =
      """
      select fingerprint, meaning, status, content_type, location, body
      from idempotent_answer
      where key = :key
        and expires_at > clock_timestamp()
      """;

  // On conflict: the earlier response has expired and is not pruned yet.
  static final String STORE =
      """
      insert into idempotent_answer (key, fingerprint, meaning, status, content_type, location, body, expires_at)
      values (:key, :fingerprint, :meaning, :status, :contentType, :location, :body,
        clock_timestamp() + make_interval(secs => :retentionSeconds))
      on conflict (key) do update
      set fingerprint = excluded.fingerprint,
        meaning = excluded.meaning,
        status = excluded.status,
        content_type = excluded.content_type,
        location = excluded.location,
        body = excluded.body,
        expires_at = excluded.expires_at
      """;

  // Skip locked: several replicas prune concurrently.
  static final String PRUNE =
      """
      delete from idempotent_answer
      where key = any (array(
        select key
        from idempotent_answer
        where expires_at <= clock_timestamp()
        order by expires_at
        limit :batch
        for update skip locked))
      """;

  private IdempotencySql() {}
}
