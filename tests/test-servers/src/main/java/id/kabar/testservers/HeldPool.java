package id.kabar.testservers;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** Holds all connections of a pool until it is closed, so none is free and none is being opened. */
public final class HeldPool implements AutoCloseable {

  private final List<Connection> held = new ArrayList<>();

  public HeldPool(DataSource pool, int maximumSize) throws SQLException {
    try {
      while (held.size() < maximumSize) {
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
