package id.kabar.orders.operations.search;

import id.kabar.support.database.LongRunningDataSource;
import id.kabar.support.tasks.PeriodicTasks;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Builds the indexes that the view {@code pending_index} lists, without blocking writes. */
@Component
class PendingIndexes {

  private static final Logger log = LoggerFactory.getLogger(PendingIndexes.class);

  private record Index(String name, String definition) {}

  private final JdbcClient jdbc;
  private final DataSource owner;

  /** Only the role that migrates the tables may index them. */
  PendingIndexes(JdbcClient jdbc, DataSource pool, ObjectProvider<Flyway> migrations) {
    var flyway = Optional.ofNullable(migrations.getIfAvailable()).map(Flyway::getConfiguration);
    this.jdbc = jdbc;
    this.owner = flyway.isEmpty() ? new LongRunningDataSource(pool) : flyway.get().getDataSource();
  }

  /** At a fixed rate, because all tasks with a fixed delay share one thread. */
  @Scheduled(fixedRate = 1, timeUnit = TimeUnit.MINUTES)
  void buildAll() throws SQLException {
    if (!list().isEmpty()) {
      buildUnderLock();
    }
  }

  /** Two builds would deadlock. The lock has its own transaction, because a build allows none. */
  private void buildUnderLock() throws SQLException {
    try (Connection lock = owner.getConnection();
        Connection builder = owner.getConnection();
        Statement locking = lock.createStatement();
        Statement building = builder.createStatement()) {
      lock.setAutoCommit(false);
      locking.execute("set transaction isolation level read committed");
      if (!locking.executeQuery(SearchSql.LOCK_INDEXES).next()) {
        PeriodicTasks.markSkipped();
        return;
      }
      // This also releases the query's snapshot, for which the build would wait forever.
      locking.execute("set local idle_in_transaction_session_timeout = 0");
      building.execute("set statement_timeout = 0");
      try {
        for (Index index : list()) {
          log.info("Building the index {}", index.name);
          building.execute("drop index concurrently if exists " + index.name); // an interrupted one
          building.execute("create index concurrently " + index.definition);
        }
      } finally {
        if (!builder.isClosed()) {
          building.execute("reset statement_timeout"); // a pooler reuses the session
        }
      }
    }
  }

  private List<Index> list() {
    return jdbc.sql(SearchSql.PENDING_INDEXES).query(Index.class).list();
  }
}
