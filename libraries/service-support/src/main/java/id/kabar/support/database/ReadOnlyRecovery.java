package id.kabar.support.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Replaces a pool's connections after PostgreSQL has rejected a write as read-only, until a new
 * connection can write. Such connections pass the pool's validation, so it would keep them long
 * after a failover has finished.
 */
final class ReadOnlyRecovery implements SQLExceptionOverride {

  private static final Logger log = LoggerFactory.getLogger(ReadOnlyRecovery.class);
  private static final String READ_ONLY_TRANSACTION = "25006";
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final HikariDataSource pool;
  private final AtomicBoolean readOnly = new AtomicBoolean();

  ReadOnlyRecovery(HikariDataSource pool) {
    this.pool = pool;
  }

  boolean isReadOnly() {
    return readOnly.get();
  }

  /** Leaves the failed connection open: a failing rollback would hide the cause from the caller. */
  @java.lang.Override
  public SQLExceptionOverride.Override adjudicate(SQLException failure) {
    if (READ_ONLY_TRANSACTION.equals(failure.getSQLState())
        && readOnly.compareAndSet(false, true)) {
      log.warn(
          "The database is read-only; reconnecting until it accepts writes: {}",
          failure.getMessage());
      Thread.ofVirtual().name("read-only-recovery").start(this::reconnectUntilWritable);
    }
    return SQLExceptionOverride.Override.CONTINUE_EVICT;
  }

  private void reconnectUntilWritable() {
    try {
      while (!pool.isClosed()) {
        pool.getHikariPoolMXBean().softEvictConnections();
        if (isWritable()) {
          // Another connection may have been opened just before the read-only period ended.
          pool.getHikariPoolMXBean().softEvictConnections();
          log.info("The database accepts writes again");
          return;
        }
        Thread.sleep(CHECK_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      readOnly.set(false);
    }
  }

  private boolean isWritable() {
    try {
      return JdbcClient.create(pool)
          .sql("show transaction_read_only")
          .query(String.class)
          .single()
          .equals("off");
    } catch (DataAccessException e) {
      log.debug("Failed to check whether the database accepts writes; retrying", e);
      return false;
    }
  }
}
