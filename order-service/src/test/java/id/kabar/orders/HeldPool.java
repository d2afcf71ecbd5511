package id.kabar.orders;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Holds all connections of a pool until it is closed, so none is free and none is being opened. */
final class HeldPool implements AutoCloseable {

  private final List<Connection> held = new ArrayList<>();

  HeldPool(HikariDataSource pool) throws SQLException {
    try {
      while (held.size() < pool.getMaximumPoolSize()) {
        held.add(pool.getConnection());
      }
    } catch (SQLException e) {
      close(); // later tests share the pool
      throw e;
    }
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : held) {
      connection.close();
    }
  }
}
