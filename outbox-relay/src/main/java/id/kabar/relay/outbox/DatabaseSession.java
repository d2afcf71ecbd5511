package id.kabar.relay.outbox;

import id.kabar.relay.RelaySettings;
import id.kabar.support.database.PostgresVersion;
import id.kabar.support.database.PreparedStatements;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Properties;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;

/** Opens the relay's dedicated database sessions, outside the pool. */
public final class DatabaseSession {

  private DatabaseSession() {}

  /** Sets planner options and time limits. */
  public static Connection open(
      JdbcConnectionDetails database, RelaySettings.Timeouts timeouts, String name)
      throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", database.getUsername());
    properties.setProperty("password", database.getPassword());
    properties.setProperty("ApplicationName", name);
    properties.setProperty("prepareThreshold", "1");
    properties.setProperty("connectTimeout", "5");
    properties.setProperty("tcpKeepAlive", "true");
    properties.setProperty("socketFactory", PromptSocketFactory.class.getName());
    properties.setProperty(
        "socketTimeout", Long.toString(timeouts.statement().plusSeconds(5).toSeconds()));
    Connection connection = DriverManager.getConnection(database.getJdbcUrl(), properties);
    try {
      PostgresVersion.requireSupported(connection);
      PreparedStatements.disableBehindPooler(connection);
      try (PreparedStatement session = connection.prepareStatement(OutboxSql.SESSION)) {
        session.setString(1, Long.toString(timeouts.session().toMillis()));
        session.setString(2, Long.toString(timeouts.statement().toMillis()));
        session.execute();
      }
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }
}
