package id.kabar.support.database;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.flyway.autoconfigure.FlywayProperties;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;

/**
 * Retries a pool's first connection as often as Flyway retries its own. The pool's timeout is meant
 * for requests, and a start on a busy machine can exceed it.
 */
final class FirstConnection {

  private static final Logger log = LoggerFactory.getLogger(FirstConnection.class);
  private static final String UNREACHABLE_OR_BUSY = "0800[136]|53...|57...";

  private FirstConnection() {}

  static Connection of(DataSource pool, FlywayProperties settings) throws SQLException {
    RetryPolicy policy =
        RetryPolicy.builder()
            .maxRetries(settings.getConnectRetries())
            .delay(settings.getConnectRetriesInterval())
            .predicate(FirstConnection::isTemporary)
            .build();
    try {
      return new RetryTemplate(policy).execute(() -> connect(pool));
    } catch (RetryException e) {
      throw new SQLException(e.getCause().getMessage(), e.getCause());
    }
  }

  private static Connection connect(DataSource pool) throws SQLException {
    try {
      return pool.getConnection();
    } catch (SQLException e) {
      log.warn("The pool has no connection to spring.datasource.url yet: {}", e.getMessage());
      throw e;
    }
  }

  /** The pool's own timeout has no SQL state. A rejection, such as a wrong password, is final. */
  private static boolean isTemporary(Throwable failure) {
    return failure instanceof SQLException sql
        && (sql.getSQLState() == null || sql.getSQLState().matches(UNREACHABLE_OR_BUSY));
  }
}
