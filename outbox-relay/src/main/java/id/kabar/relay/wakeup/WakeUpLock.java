package id.kabar.relay.wakeup;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * Chooses the one relay that claims after each notification; several would only split its batch.
 * The lock belongs to the listening session, which PostgreSQL ends when its relay stops renewing.
 */
final class WakeUpLock {

  private static final String ACQUIRE =
      """
      select pg_try_advisory_lock(hashtext(concat('outbox_wake_up ', current_schema))),
             set_config('idle_session_timeout', '10s', false)
      """;
  private static final Duration RENEWAL = Duration.ofSeconds(1);

  private final Statement session;
  private long triedAt = System.nanoTime() - RENEWAL.toNanos();
  private boolean held;

  WakeUpLock(Statement session) {
    this.session = session;
  }

  /** Acquires or renews the lock if that is due. Behind a pooler, it would outlive the relay. */
  boolean tryHold() throws SQLException {
    if (System.nanoTime() - triedAt >= RENEWAL.toNanos()) {
      triedAt = System.nanoTime();
      try (ResultSet row = session.executeQuery(ACQUIRE)) {
        held = row.next() && row.getBoolean(1);
      }
    }
    return held;
  }
}
