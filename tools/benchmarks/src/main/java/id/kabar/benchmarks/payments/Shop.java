package id.kabar.benchmarks.payments;

import id.kabar.localstack.servers.ServerProcess;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Takes orders over HTTP, and sends the customer of each paid one an email.
 *
 * @param processes all it consists of
 * @param results of the database that remembers the emails, with its user
 * @param stop ends all that was started for it
 */
record Shop(
    URI orders, Collection<ServerProcess> processes, String results, String user, Runnable stop)
    implements AutoCloseable {

  /** When the provider accepted the email of each order. */
  Map<String, Instant> mailed() throws SQLException {
    Map<String, Instant> mailed = new HashMap<>();
    try (Connection connection = DriverManager.getConnection(results, user, user);
        Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "select order_id, sent_at from processed_event where state = 'SENT'")) {
      while (rows.next()) {
        mailed.put(rows.getObject(1, UUID.class).toString(), rows.getTimestamp(2).toInstant());
      }
    }
    return mailed;
  }

  @Override
  public void close() {
    stop.run();
  }
}
