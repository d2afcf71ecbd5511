package id.kabar.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Inserts all of an email's rows or none, with {@code reference_digest} if the table accepts it.
 */
final class RowInserts {

  private static final String PLAIN =
      "insert into kabar_outbox (type, payload) values ('email', ?)";
  private static final String WITH_DIGEST =
      "insert into kabar_outbox (type, payload, reference_digest) values ('email', ?, ?)";
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  private final InstantSource clock;
  private volatile Instant plainUntil = Instant.MIN;

  RowInserts(InstantSource clock) {
    this.clock = clock;
  }

  void insert(Connection connection, Rows rows) throws SQLException {
    if (rows.reference().isEmpty() || clock.instant().isBefore(plainUntil)) {
      insert(connection, rows, null);
      return;
    }
    try {
      insert(connection, rows, Rows.digest(rows.reference()));
    } catch (SQLException failure) {
      if (!Dialect.isMissingOrDenied(failure)) {
        throw failure;
      }
      insert(connection, rows, null);
      plainUntil = clock.instant().plus(RETRY_DELAY);
    }
  }

  private static void insert(Connection connection, Rows rows, @Nullable String digest)
      throws SQLException {
    Savepoint start = connection.setSavepoint();
    try (var insert = connection.prepareStatement(digest == null ? PLAIN : WITH_DIGEST)) {
      if (digest != null) {
        insert.setString(2, digest);
      }
      // No batch, whose exception would quote the email.
      for (String payload : rows.payloads()) {
        insert.setString(1, payload);
        insert.executeUpdate();
      }
    } catch (SQLException failure) {
      try {
        connection.rollback(start);
      } catch (SQLException alsoFailed) {
        failure.addSuppressed(alsoFailed);
      }
      throw failure;
    }
    connection.releaseSavepoint(start);
  }
}
