package id.kabar.systemtests;

import id.kabar.testservers.Database;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Keeps one connection per database and role until its server ends it, because the tests poll, and
 * a new connection costs many times as much as their queries.
 */
final class Sessions {

  private static final Map<Database, SingleConnectionDataSource> OPEN = new ConcurrentHashMap<>();

  private Sessions() {}

  /** Returns a client for single statements, without transactions or session settings. */
  static JdbcClient of(Database database) {
    SingleConnectionDataSource session =
        OPEN.computeIfAbsent(
            database,
            it -> new SingleConnectionDataSource(it.jdbcUrl(), it.user(), it.password(), true));
    if (!isUsable(session)) {
      session.resetConnection();
    }
    return JdbcClient.create(session);
  }

  private static boolean isUsable(SingleConnectionDataSource session) {
    try {
      return session.getConnection().isValid(60);
    } catch (SQLException _) {
      return false; // the statement connects again, and reports a failure
    }
  }
}
