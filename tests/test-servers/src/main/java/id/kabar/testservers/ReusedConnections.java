package id.kabar.testservers;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SmartDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Keeps the connections that a {@code JdbcTemplate} releases, because tests poll, and a new one
 * costs many times as much as their queries. All databases share one limit: tests create hundreds,
 * and a pool for each would exhaust the server's connections.
 */
final class ReusedConnections extends DriverManagerDataSource implements SmartDataSource {

  static final int MAX_IDLE = 12;

  private record Idle(Database database, Connection connection) {}

  /** The most recently used one is first. */
  private static final Deque<Idle> IDLE = new ConcurrentLinkedDeque<>();

  private final Database database;

  ReusedConnections(Database database) {
    super(database.jdbcUrl(), database.user(), database.password());
    this.database = database;
  }

  @Override
  public Connection getConnection() throws SQLException {
    for (Idle idle : List.copyOf(IDLE)) {
      if (idle.database().equals(database) && IDLE.remove(idle)) {
        if (idle.connection().isValid(60)) {
          return idle.connection();
        }
        JdbcUtils.closeConnection(idle.connection());
      }
    }
    return super.getConnection();
  }

  @Override
  public boolean shouldClose(Connection released) {
    IDLE.addFirst(new Idle(database, released));
    IDLE.stream().skip(MAX_IDLE).forEach(ReusedConnections::close);
    return false;
  }

  static void closeIdle(String jdbcUrl) {
    IDLE.stream()
        .filter(idle -> idle.database().jdbcUrl().equals(jdbcUrl))
        .forEach(ReusedConnections::close);
  }

  private static void close(Idle idle) {
    if (IDLE.remove(idle)) {
      JdbcUtils.closeConnection(idle.connection());
    }
  }
}
