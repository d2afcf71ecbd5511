package id.kabar.support.database;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Connections without a timeout, for work on whole tables such as migrations and erasure. They are
 * opened outside the pool, so they do not get its {@link SessionTimeouts}.
 */
public final class LongRunningDataSource extends DriverManagerDataSource {

  /** Connects with the URL, credentials and driver properties of the service's pool. */
  public LongRunningDataSource(DataSource pooled) {
    try {
      HikariDataSource pool = pooled.unwrap(HikariDataSource.class);
      setUrl(pool.getJdbcUrl());
      setUsername(pool.getUsername());
      setPassword(pool.getPassword());
      Properties properties = new Properties();
      pool.getDataSourceProperties()
          .forEach((name, value) -> properties.put(name, value.toString()));
      // These connections are used once, and may lead through a pooler.
      properties.setProperty(PreparedStatements.THRESHOLD, "0");
      setConnectionProperties(properties);
    } catch (SQLException e) {
      throw new IllegalArgumentException("The data source is not a Hikari pool", e);
    }
  }

  @Override
  public Connection getConnection() throws SQLException {
    Connection connection = super.getConnection();
    connection.setNetworkTimeout(Runnable::run, 0);
    return connection;
  }
}
