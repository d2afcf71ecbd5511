package id.kabar.support.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.testservers.Database;
import id.kabar.testservers.PgBouncer;
import id.kabar.testservers.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** Each fault on a direct connection, and behind a real PgBouncer in transaction mode. */
@Tag("slow")
class SessionTimeoutsIT {

  private static final String LOCK = "select pg_advisory_xact_lock(1)";

  private final Database database = TestPostgres.shared().freshDatabase("silent", "order_service");
  @AutoClose private final PgBouncer bouncer = PgBouncer.start(database, "transaction");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void silentClientLosesItsLockAndCannotCommit(boolean pooled) throws SQLException {
    try (Connection silent = connect(pooled, 2)) {
      silent.setAutoCommit(false);
      silent.rollback(); // must not remove the timeouts of the next transaction
      silent.setAutoCommit(true);
      silent.setAutoCommit(false);
      text(silent, LOCK);

      awaitFreeLock();

      assertThatThrownBy(silent::commit).isInstanceOf(SQLException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @EnabledOnOs(OS.LINUX)
  void clientThatStopsReadingLosesItsLock(boolean pooled) throws SQLException {
    try (Connection silent = connect(pooled, 2)) {
      silent.setAutoCommit(false);
      text(silent, LOCK);
      silent
          .unwrap(PGConnection.class)
          .getCopyAPI()
          .copyOut("copy (select repeat('x', 100000) from generate_series(1, 10000)) to stdout");

      awaitFreeLock();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void statementStopsWaitingBeforeItsClientGivesUp(boolean pooled) throws SQLException {
    try (Connection holder = database.connect();
        Connection waiter = connect(pooled, 30)) {
      holder.setAutoCommit(false);
      text(holder, LOCK);

      assertThatThrownBy(() -> text(waiter, LOCK)).isInstanceOf(SQLException.class);

      String waiting =
          "select pid from pg_stat_activity where datname = current_database() and wait_event = 'advisory'";
      await().until(() -> database.texts(waiting).isEmpty());
    }
  }

  @Test
  void poolersNextClientGetsNoTimeout() throws SQLException {
    String session =
        "select pg_backend_pid() || string_agg(setting, ' ') from pg_settings where name ~ 'timeout|^tcp'";
    var before = bouncer.database().texts(session);

    try (Connection service = connect(true, 30)) {
      service.setAutoCommit(false);
      assertThat(text(service, "show statement_timeout")).isEqualTo("2s");
      service.commit();
    }

    assertThat(bouncer.database().texts(session)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsAShorterTimeoutOfTheServerAndAnyOfTheTransaction(boolean pooled) throws SQLException {
    String setting = "idle_in_transaction_session_timeout";
    String name = database.texts("select current_database()").getFirst();
    database.execute("alter database " + name + " set " + setting + " = '20s'");
    try (Connection service = connect(pooled, 30)) {
      service.setAutoCommit(false);
      assertThat(text(service, "show " + setting)).isEqualTo("20s");

      text(service, "select set_config('" + setting + "', '5min', true)");
      assertThat(text(service, "show " + setting)).isEqualTo("5min");
    }
  }

  private Connection connect(boolean pooled, int silenceSeconds) throws SQLException {
    Connection connection = (pooled ? bouncer.database() : database).connect();
    connection.setNetworkTimeout(Runnable::run, 3_000);
    PreparedStatements.disableBehindPooler(connection);
    return SessionTimeouts.apply(connection, silenceSeconds);
  }

  private void awaitFreeLock() {
    await()
        .atMost(Duration.ofSeconds(15))
        .until(() -> database.texts("select pg_try_advisory_xact_lock(1)").contains("t"));
  }

  private static String text(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement();
        var row = statement.executeQuery(sql)) {
      row.next();
      return row.getString(1);
    }
  }
}
