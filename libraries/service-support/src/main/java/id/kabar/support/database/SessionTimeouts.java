package id.kabar.support.database;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Makes PostgreSQL end the transaction of an instance that has stopped responding, and any
 * statement before its client gives up. The role gets no setting: migrations, backups and restores
 * use it too.
 */
public final class SessionTimeouts {

  /** Exceeds a statement's timeout, or the instance's waiting sessions would inherit a lock. */
  public static final int SILENCE_SECONDS = 30;

  private static final String SETTINGS =
      SqlFile.read(SessionTimeouts.class, "session-timeouts.sql");

  private SessionTimeouts() {}

  /** For the current transaction of a {@link LongRunningDataSource}. It limits no statement. */
  public static void applyToTransaction(DataSource connections) {
    new JdbcTemplate(connections)
        .execute((Connection it) -> execute(it, settings(it, "local", SILENCE_SECONDS, 0)));
  }

  /** Returns the connection to use in place of this new one. */
  static Connection apply(Connection connection, int silenceSeconds) throws SQLException {
    int statementSeconds = Math.max(0, connection.getNetworkTimeout() / 1000 - 1);
    if (PreparedStatements.isDirect(connection)) {
      execute(connection, settings(connection, "session", silenceSeconds, statementSeconds));
      return connection;
    }
    // A pooler would pass session settings to other clients. Outside a transaction, the driver
    // therefore cancels the statement.
    connection.unwrap(PGConnection.class).setQueryTimeout(statementSeconds);
    return beginningWith(
        settings(connection, "local", silenceSeconds, statementSeconds), connection);
  }

  private static String settings(Connection connection, String scope, int silence, int statement)
      throws SQLException {
    try (var query = connection.prepareStatement(SETTINGS)) {
      query.setString(1, scope);
      query.setInt(2, silence);
      query.setInt(3, statement);
      ResultSet row = query.executeQuery();
      row.next();
      return row.getString(1);
    }
  }

  private static Connection beginningWith(String sql, Connection connection) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          try {
            Object result = method.invoke(connection, arguments);
            if (method.getName().equals("setAutoCommit") && !connection.getAutoCommit()) {
              execute(connection, sql);
            }
            return result;
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    Class<?>[] types = {Connection.class};
    return (Connection) Proxy.newProxyInstance(Connection.class.getClassLoader(), types, handler);
  }

  private static boolean execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql);
    }
  }
}
