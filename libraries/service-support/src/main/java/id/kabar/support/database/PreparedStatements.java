package id.kabar.support.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;

/**
 * Keeps statements prepared on the server only on a direct connection. That saves most of the
 * server's work, but fails behind a pooler that runs each transaction in another session.
 */
public final class PreparedStatements {

  static final String THRESHOLD = "prepareThreshold";

  private PreparedStatements() {}

  /** Call it on a new connection. A {@code prepareThreshold} in the JDBC URL takes precedence. */
  public static void disableBehindPooler(Connection connection) throws SQLException {
    if (!connection.getMetaData().getURL().contains(THRESHOLD + "=") && !isDirect(connection)) {
      connection.unwrap(PGConnection.class).setPrepareThreshold(0);
    }
  }

  /** A pooler has no session to name at login, so it reports a made-up process id. */
  static boolean isDirect(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.unwrap(PGStatement.class).setPrepareThreshold(0);
      ResultSet session = statement.executeQuery("select pg_backend_pid()");
      return session.next()
          && session.getInt(1) == connection.unwrap(PGConnection.class).getBackendPID();
    }
  }
}
