package id.kabar.model;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.testservers.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Lends connections that have the virtual time and the current server's identity. */
final class VirtualPool extends HikariDataSource {

  private static final String SET =
      "select set_config('model.now', ?, false), set_config('model.server', ?, false)";

  private final Clock clock;
  private final IntSupplier server;
  private final Map<Connection, List<String>> applied = new ConcurrentHashMap<>();

  VirtualPool(Database database, Clock clock, IntSupplier server) {
    this.clock = clock;
    this.server = server;
    setDataSource(
        new DriverManagerDataSource(database.jdbcUrl(), database.user(), database.password()));
    setJdbcUrl(PoolDriver.urlOf(this));
    setMinimumIdle(0);
    setConnectionInitSql(
        "set synchronous_commit = off; set plan_cache_mode = force_generic_plan; set jit = off");
  }

  @Override
  public Connection getConnection() throws SQLException {
    Connection connection = super.getConnection();
    List<String> values = List.of(clock.instant().toString(), String.valueOf(server.getAsInt()));
    if (!values.equals(applied.put(connection.unwrap(Connection.class), values))) {
      try (PreparedStatement set = connection.prepareStatement(SET)) {
        set.setString(1, values.getFirst());
        set.setString(2, values.getLast());
        set.execute();
      }
    }
    return connection;
  }
}
