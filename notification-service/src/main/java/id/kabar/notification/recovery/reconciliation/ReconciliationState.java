package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.settings.ReconciliationSettings;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The row that all instances share: the lease, the feed cursor and the result of the last run. */
@Component
class ReconciliationState {

  private static final String ACQUIRE =
      SqlFile.read(ReconciliationState.class, "acquire-lease.sql");

  private final JdbcClient jdbc;
  private final Duration lease;
  private final UUID instance = UUID.randomUUID();

  ReconciliationState(JdbcClient jdbc, ReconciliationSettings settings) {
    this.jdbc = jdbc;
    this.lease = settings.interval().plusSeconds(15);
  }

  /** Returns the database's time, or nothing if another instance holds the lease. */
  Optional<Instant> acquireLease() {
    return jdbc.sql(ACQUIRE)
        .param("instance", instance)
        .param("lease", lease.toString())
        .query(OffsetDateTime.class)
        .optional()
        .map(OffsetDateTime::toInstant);
  }

  void releaseLease() {
    jdbc.sql("update reconciliation set leased_by = null where leased_by = ?")
        .param(instance)
        .update();
  }

  long cursor() {
    return jdbc.sql("select feed_cursor from reconciliation").query(Long.class).single();
  }

  void recordSuccess() {
    jdbc.sql("update reconciliation set succeeded_at = now(), leased_at = now(), problem = null")
        .update();
  }

  void recordFailure(String problem, boolean afterFeed) {
    jdbc.sql("update reconciliation set problem = ?, failed_after_feed = ?, leased_at = now()")
        .params(problem, afterFeed)
        .update();
  }
}
