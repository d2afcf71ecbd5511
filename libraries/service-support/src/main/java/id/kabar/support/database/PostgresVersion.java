package id.kabar.support.database;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

/** Rejects a PostgreSQL server that is older than any that Kabar is tested on. */
public final class PostgresVersion {

  public static final int MINIMUM = 15;

  private PostgresVersion() {}

  public static void requireSupported(Connection connection) throws SQLException {
    DatabaseMetaData server = connection.getMetaData();
    if (server.getDatabaseMajorVersion() < MINIMUM) {
      throw new SQLFeatureNotSupportedException(
          "PostgreSQL %s is not supported. Upgrade the server in spring.datasource.url to version %s or newer."
              .formatted(server.getDatabaseProductVersion(), MINIMUM));
    }
  }
}
