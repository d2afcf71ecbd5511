package id.kabar.model;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/**
 * Serves a pool under a JDBC URL. Erasures and the reader of the shop's table open their own
 * connections, which need the virtual time too and would be slow to open.
 */
final class PoolDriver extends org.postgresql.Driver {

  private static final Map<String, DataSource> POOLS = new ConcurrentHashMap<>();

  static {
    try {
      deregister(); // the first driver that accepts a URL gets it
      DriverManager.registerDriver(new PoolDriver());
    } catch (SQLException e) {
      throw new IllegalStateException("Failed to replace the PostgreSQL driver", e);
    }
  }

  static String urlOf(DataSource pool) {
    String url = "jdbc:postgresql:pool-" + POOLS.size();
    POOLS.put(url, pool);
    return url;
  }

  @Override
  public Connection connect(String url, Properties properties) throws SQLException {
    DataSource pool = POOLS.get(url);
    return pool == null ? super.connect(url, properties) : pool.getConnection();
  }
}
