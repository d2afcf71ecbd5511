package id.kabar.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/** The databases that the starter's data source can write to. */
record Databases(DataSource dataSource) {

  /** Returns each target of a routing data source, because no tenant is set outside a request. */
  Map<String, DataSource> byName() {
    DataSource inner = dataSource;
    while (inner instanceof DelegatingDataSource proxy) {
      inner = proxy.getTargetDataSource();
    }
    Map<String, DataSource> targets =
        inner instanceof AbstractRoutingDataSource routing ? targetsOf(routing) : Map.of();
    return targets.isEmpty() ? Map.of("default", dataSource) : targets;
  }

  private static Map<String, DataSource> targetsOf(AbstractRoutingDataSource routing) {
    Map<String, DataSource> targets = new LinkedHashMap<>();
    try {
      routing
          .getResolvedDataSources()
          .forEach((key, target) -> targets.put(String.valueOf(key), target));
    } catch (IllegalStateException resolvedBySubclass) {
      return Map.of();
    }
    DataSource fallback = routing.getResolvedDefaultDataSource();
    if (fallback != null && !targets.containsValue(fallback)) {
      targets.putIfAbsent("default", fallback);
    }
    return targets;
  }

  /** Ends the read's transaction, because some pools would pass it on to the application. */
  static <T> T ask(DataSource database, ConnectionCallback<T> question) throws SQLException {
    try (Connection connection = database.getConnection()) {
      try {
        return question.doInConnection(connection);
      } finally {
        endTransaction(connection);
      }
    }
  }

  static void endTransaction(Connection connection) throws SQLException {
    if (!connection.isClosed() && !connection.getAutoCommit()) {
      connection.rollback();
    }
  }

  boolean areInMemory() {
    try {
      return ClassUtils.isPresent("org.h2.Driver", Databases.class.getClassLoader())
          && byName().values().stream().allMatch(EmbeddedDatabaseConnection::isEmbedded);
    } catch (RuntimeException unavailable) {
      return false; // TableCheck logs the cause
    }
  }
}
