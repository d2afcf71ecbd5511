package id.kabar.spring;

import static org.springframework.transaction.support.TransactionSynchronizationManager.getResource;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isCurrentTransactionReadOnly;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;
import static org.springframework.transaction.support.TransactionSynchronizationManager.setCurrentTransactionReadOnly;

import id.kabar.spring.TransactionPhases.Phase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.util.ClassUtils;

/**
 * Inserts an email's rows in the current transaction, or else commits them itself. It prefers a
 * connection that the thread already holds, because threads that each wait for a second one can
 * exhaust the pool.
 */
final class Outbox {

  private static final boolean HAS_JPA =
      isPresent("org.springframework.orm.jpa.JpaDialect") && isPresent("org.hibernate.Session");

  private final DataSource dataSource;
  private final TransactionPhases phases;
  private final RowInserts inserts = new RowInserts(InstantSource.system());

  Outbox(DataSource dataSource, TransactionPhases phases) {
    // Transaction managers bind their connections to this proxy's target.
    this.dataSource =
        dataSource instanceof TransactionAwareDataSourceProxy proxy
            ? Objects.requireNonNull(proxy.getTargetDataSource())
            : dataSource;
    this.phases = phases;
  }

  /** Inserts all rows or none. After a failure, the application's transaction can still commit. */
  void add(Rows rows) throws SQLException {
    Phase phase = phases.current(dataSource);
    if (phase != Phase.NONE) {
      Connection connection = DataSourceUtils.getConnection(dataSource);
      try {
        if (phase == Phase.OPEN) {
          inserts.insert(connection, rows);
        } else {
          insertAndCommit(connection, rows);
        }
      } finally {
        DataSourceUtils.releaseConnection(connection, dataSource);
      }
    } else if (phases.isCommitPending()) {
      registerSynchronization(new DeferredSend(() -> addOnNewConnection(rows)));
    } else {
      ConnectionHandle idle =
          HAS_JPA && getResource(dataSource) == null ? OpenInView.idleConnection(dataSource) : null;
      if (idle == null) {
        addOnNewConnection(rows);
      } else {
        insertAndCommit(idle.getConnection(), rows);
      }
    }
  }

  boolean joinsTransaction() {
    return phases.current(dataSource) == Phase.OPEN;
  }

  private void addOnNewConnection(Rows rows) throws SQLException {
    boolean readOnly = isCurrentTransactionReadOnly();
    setCurrentTransactionReadOnly(false); // a routing DataSource would choose a replica
    try (Connection connection = dataSource.getConnection()) {
      insertAndCommit(connection, rows);
    } finally {
      setCurrentTransactionReadOnly(readOnly);
    }
  }

  private void insertAndCommit(Connection connection, Rows rows) throws SQLException {
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(false);
    try {
      inserts.insert(connection, rows);
      connection.commit();
    } finally {
      if (!connection.isClosed()) {
        connection.setAutoCommit(autoCommit);
      }
    }
  }

  void checkTable() {
    new JdbcTemplate(dataSource).execute("select type, payload from kabar_outbox where 1 = 0");
  }

  private static boolean isPresent(String className) {
    return ClassUtils.isPresent(className, Outbox.class.getClassLoader());
  }
}
