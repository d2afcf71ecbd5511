package id.kabar.relay.operator;

import id.kabar.support.addresses.Reasons;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Pauses and resumes all relays on this outbox. The pause is a mark on the rows that relays lock:
 * it outlives every process, and once it is committed no batch is in flight and none can begin.
 */
@Component
class RelayPause {

  /**
   * When, by whom and why all relays were stopped.
   *
   * @param operator null, like the reason, if they were paused directly in the database
   */
  record Pause(Instant since, @Nullable String operator, @Nullable String reason) {

    Pause {
      reason = Reasons.maskedOrNull(reason);
    }
  }

  private final JdbcClient jdbc;
  private final AuditLog audit;

  RelayPause(JdbcClient jdbc, AuditLog audit) {
    this.jdbc = jdbc;
    this.audit = audit;
  }

  /** Returns when no relay publishes any more; false when that was so before. */
  @Transactional
  boolean pause(String operator, String reason) {
    return change(OperatorSql.PAUSE, "pause", operator, reason);
  }

  /** False when nothing was paused. */
  @Transactional
  boolean resume(String operator, @Nullable String reason) {
    boolean resumed = change(OperatorSql.RESUME, "resume", operator, reason);
    jdbc.sql(OperatorSql.NOTIFY).update();
    return resumed;
  }

  private boolean change(String sql, String action, String operator, @Nullable String reason) {
    jdbc.sql(OperatorSql.SERIALIZE_OPERATORS).query().singleRow();
    int buckets = jdbc.sql(sql).update();
    if (buckets > 0) {
      audit.add(operator, action, "all relays", buckets, reason);
    }
    return buckets > 0;
  }

  @Nullable Pause paused() {
    return jdbc.sql(OperatorSql.LAST_PAUSE).query(Pause.class).optional().orElse(null);
  }
}
