package id.kabar.spring;

import static org.springframework.transaction.support.TransactionSynchronizationManager.getResource;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isCurrentTransactionReadOnly;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isSynchronizationActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;
import static org.springframework.transaction.support.TransactionSynchronizationManager.setCurrentTransactionReadOnly;

import id.kabar.spring.TransactionPhases.Phase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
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
  private final DataSourcePoolMetadataProvider pools;
  private final RowInserts inserts = new RowInserts(InstantSource.system());
  private final AtomicInteger waitingReaders = new AtomicInteger();

  Outbox(DataSource dataSource, TransactionPhases phases, DataSourcePoolMetadataProvider pools) {
    // Transaction managers bind their connections to this proxy's target.
    this.dataSource =
        dataSource instanceof TransactionAwareDataSourceProxy proxy
            ? Objects.requireNonNull(proxy.getTargetDataSource())
            : dataSource;
    this.phases = phases;
    this.pools = pools;
  }

  /** Inserts all rows or none. After a failure, the application's transaction can still commit. */
  void add(Rows rows) throws SQLException {
    Phase phase = phases.current(dataSource);
    if (phase == Phase.OPEN || phase == Phase.ENDED) {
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
    } else if (phase == Phase.READING && isSynchronizationActive() && !isRouted()) {
      if (!addOnSecondConnection(rows)) {
        registerSynchronization(new AfterReading(() -> addOutsideTransaction(rows)));
      }
    } else {
      addOutsideTransaction(rows);
    }
  }

  boolean joinsTransaction() {
    return phases.current(dataSource) == Phase.OPEN;
  }

  /** Returns false if the pool has none. It cannot get one if all its holders are waiting here. */
  private boolean addOnSecondConnection(Rows rows) throws SQLException {
    int poolSize =
        Optional.ofNullable(pools.getDataSourcePoolMetadata(dataSource))
            .map(DataSourcePoolMetadata::getMax)
            .filter(max -> max > 0)
            .orElse(Integer.MAX_VALUE);
    try {
      if (waitingReaders.incrementAndGet() >= poolSize) {
        return false;
      }
      addOnNewConnection(rows);
      return true;
    } catch (SQLTransientConnectionException timedOut) {
      return false;
    } finally {
      waitingReaders.decrementAndGet();
    }
  }

  /** If both attempts commit, their rows have the same keys, so Kabar sends the email once. */
  private void addOutsideTransaction(Rows rows) throws SQLException {
    try {
      if (addOnIdleConnection(rows)) {
        return;
      }
    } catch (SQLException failure) {
      // The database may have ended the thread's connection, or it may lead to a replica.
      try {
        addOnNewConnection(rows);
        return;
      } catch (SQLException alsoFailed) {
        failure.addSuppressed(alsoFailed);
        throw failure;
      }
    }
    addOnNewConnection(rows);
  }

  /** Returns false unless the thread holds a connection that is outside a transaction. */
  private boolean addOnIdleConnection(Rows rows) throws SQLException {
    Connection connection = isCurrentTransactionReadOnly() && isRouted() ? null : idleConnection();
    if (connection == null) {
      return false;
    }
    if (phases.current(dataSource) == Phase.FINISHED_READING) {
      Databases.endTransaction(connection); // an earlier callback may have run a query
      connection.setReadOnly(false);
    }
    try {
      insertAndCommit(connection, rows);
    } finally {
      Databases.endTransaction(connection);
    }
    return true;
  }

  private @Nullable Connection idleConnection() throws SQLException {
    if (getResource(dataSource) instanceof ConnectionHolder holder) {
      ConnectionHandle held = holder.getConnectionHandle();
      return held != null
              && (phases.current(dataSource) == Phase.FINISHED_READING
                  || (!isActualTransactionActive() && held.getConnection().getAutoCommit()))
          ? held.getConnection()
          : null;
    }
    ConnectionHandle held = HAS_JPA ? OpenInView.idleConnection(dataSource) : null;
    return held == null ? null : held.getConnection();
  }

  /** Whether a reader may hold a replica's connection. Some replicas would accept the insert. */
  private boolean isRouted() throws SQLException {
    return dataSource.isWrapperFor(AbstractRoutingDataSource.class)
        || dataSource.isWrapperFor(LazyConnectionDataSourceProxy.class);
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
