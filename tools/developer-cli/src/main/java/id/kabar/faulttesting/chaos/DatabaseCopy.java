package id.kabar.faulttesting.chaos;

import id.kabar.faulttesting.history.Sources;
import id.kabar.serviceclient.ServerFailed;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Copies the notifications database and later replaces it with the copy, while the services run. To
 * them, this looks like a failover to a lagging standby.
 */
public final class DatabaseCopy {

  private static final String UNKNOWN_DATABASE = "3D000";

  private final Sources sources;

  public DatabaseCopy(Sources sources) {
    this.sources = sources;
  }

  /** Takes the copy, replacing an earlier one. Clients are disconnected meanwhile. */
  public void take() {
    try {
      execute(
          "drop database if exists notifications_copy",
          "alter database notifications allow_connections false",
          "select pg_terminate_backend(pid) from pg_stat_activity where datname = 'notifications'",
          "create database notifications_copy template notifications owner notification_service");
    } finally {
      execute("alter database notifications allow_connections true");
    }
  }

  /** Replaces the database with the copy. Everything written since the copy was taken is lost. */
  public void restore() {
    execute(
        // Fails before anything is dropped if there is no copy.
        "revoke connect, temporary on database notifications_copy from public",
        "drop database if exists notifications with (force)",
        "alter database notifications_copy rename to notifications");
  }

  private void execute(String... statements) {
    String url = sources.notifications().replaceFirst("[^/]+$", "postgres");
    try (Connection connection =
            DriverManager.getConnection(url, sources.user(), sources.password());
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    } catch (SQLException e) {
      String hint = UNKNOWN_DATABASE.equals(e.getSQLState()) ? ". Take a copy first." : "";
      throw new ServerFailed(
          "Failed to copy or restore the notifications database: " + e.getMessage() + hint, e);
    }
  }
}
