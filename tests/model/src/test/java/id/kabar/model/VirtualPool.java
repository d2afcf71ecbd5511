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
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Lends connections that have the virtual time and the current server's identity. */
final class VirtualPool extends HikariDataSource {

  private static final String SET =
      "select set_config('model.now', ?, false), set_config('model.server', ?, false)";

  private final Clock clock;
  private final IntSupplier server;
  private final Map<Connection, List<String>> applied = new ConcurrentHashMap<>();

  private volatile @Nullable Consumer<String> listener;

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
    Consumer<String> current = listener;
    return current == null ? connection : observed(connection, current);
  }

  /** Runs the work, and suspends it for the listener before each statement that it prepares. */
  void interleave(Runnable work, Consumer<String> beforeStatement) {
    listener = beforeStatement;
    try {
      work.run();
    } finally {
      listener = null;
    }
  }

  private static Connection observed(Connection connection, Consumer<String> listener) {
    var proxy = new ProxyFactory(connection);
    proxy.addAdvice(
        (MethodBeforeAdvice)
            (method, arguments, _) -> {
              if (method.getName().equals("prepareStatement")) {
                listener.accept(String.valueOf(arguments[0]));
              }
            });
    return (Connection) proxy.getProxy();
  }
}
