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
import java.sql.Savepoint;
import java.util.Objects;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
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

  private static final Log log = LogFactory.getLog(Outbox.class);
  private static final String INSERT =
      "insert into kabar_outbox (type, payload) values ('email', ?)";
  private static final boolean HAS_JPA =
      isPresent("org.springframework.orm.jpa.JpaDialect") && isPresent("org.hibernate.Session");

  private final DataSource dataSource;
  private final TransactionPhases phases;

  Outbox(DataSource dataSource, TransactionPhases phases) {
    // Transaction managers bind their connections to this proxy's target.
    this.dataSource =
        dataSource instanceof TransactionAwareDataSourceProxy proxy
            ? Objects.requireNonNull(proxy.getTargetDataSource())
            : dataSource;
    this.phases = phases;
  }

  /** Inserts all rows or none. After a failure, the application's transaction can still commit. */
  void add(Iterable<String> payloads) throws SQLException {
    Phase phase = phases.current(dataSource);
    if (phase != Phase.NONE) {
      Connection connection = DataSourceUtils.getConnection(dataSource);
      try {
        if (phase == Phase.OPEN) {
          insert(connection, payloads);
        } else {
          insertAndCommit(connection, payloads);
        }
      } finally {
        DataSourceUtils.releaseConnection(connection, dataSource);
      }
    } else if (isCommitPending()) {
      log.warn(
          "An email cannot join the current transaction, so a crash right after the commit would"
              + " lose it. Use a JDBC or JPA transaction manager bean, and name its DataSource in"
              + " kabar.mail.data-source.");
      registerSynchronization(new DeferredSend(() -> addOnNewConnection(payloads)));
    } else {
      ConnectionHandle idle =
          HAS_JPA && getResource(dataSource) == null ? OpenInView.idleConnection(dataSource) : null;
      if (idle == null) {
        addOnNewConnection(payloads);
      } else {
        insertAndCommit(idle.getConnection(), payloads);
      }
    }
  }

  /** Whether the thread is in a writable transaction, on any database. */
  boolean isCommitPending() {
    return isActualTransactionActive()
        && isSynchronizationActive()
        && !isCurrentTransactionReadOnly()
        && phases.current(dataSource) != Phase.ENDED;
  }

  private void addOnNewConnection(Iterable<String> payloads) throws SQLException {
    boolean readOnly = isCurrentTransactionReadOnly();
    setCurrentTransactionReadOnly(false); // a routing DataSource would choose a replica
    try (Connection connection = dataSource.getConnection()) {
      insertAndCommit(connection, payloads);
    } finally {
      setCurrentTransactionReadOnly(readOnly);
    }
  }

  private static void insertAndCommit(Connection connection, Iterable<String> payloads)
      throws SQLException {
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(false);
    try {
      insert(connection, payloads);
      connection.commit();
    } finally {
      if (!connection.isClosed()) {
        connection.setAutoCommit(autoCommit);
      }
    }
  }

  private static void insert(Connection connection, Iterable<String> payloads) throws SQLException {
    Savepoint start = connection.setSavepoint();
    try (var insert = connection.prepareStatement(INSERT)) {
      // No batch, whose exception would quote the email.
      for (String payload : payloads) {
        insert.setString(1, payload);
        insert.executeUpdate();
      }
    } catch (SQLException failure) {
      try {
        connection.rollback(start);
      } catch (SQLException alsoFailed) {
        failure.addSuppressed(alsoFailed);
      }
      throw failure;
    }
    connection.releaseSavepoint(start);
  }

  void checkTable() {
    new JdbcTemplate(dataSource).execute("select type, payload from kabar_outbox where 1 = 0");
  }

  /** Creates a minimal table for the application's tests on H2. */
  void createIfInMemory() {
    if (isPresent("org.h2.Driver") && EmbeddedDatabaseConnection.isEmbedded(dataSource)) {
      log.warn("Kabar cannot read an in-memory database, so emails stay in kabar_outbox.");
      new JdbcTemplate(dataSource)
          .execute(
              """
              create table if not exists kabar_outbox (
                id bigint generated always as identity primary key, type varchar, payload varchar)
              """);
    }
  }

  private static boolean isPresent(String className) {
    return ClassUtils.isPresent(className, Outbox.class.getClassLoader());
  }
}
