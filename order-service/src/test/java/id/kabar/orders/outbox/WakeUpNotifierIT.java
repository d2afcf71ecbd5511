package id.kabar.orders.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import id.kabar.localstack.servers.Ports;
import id.kabar.orders.outbox.OutboxSettings.WakeUpSettings;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.util.unit.DataSize;

class WakeUpNotifierIT {

  private static Database database;

  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final List<WakeUpNotifier> notifiers = new ArrayList<>();
  private int activeConnections = 1;

  @BeforeAll
  static void aDatabase() {
    Database fresh = TestPostgres.shared().freshDatabase("notifier", "order_service");
    // The URL overrides the notifier's two seconds, after which a slow login loses a notification.
    String url =
        fresh.jdbcUrl()
            + (fresh.jdbcUrl().contains("?") ? "&" : "?")
            + "loginTimeout=60&connectTimeout=60&socketTimeout=60";
    database = new Database(url, fresh.user(), fresh.password());
  }

  @AfterEach
  void closeNotifiers() throws InterruptedException {
    for (WakeUpNotifier notifier : notifiers) {
      notifier.close();
    }
  }

  @Test
  void notifiesTheLastCommitOfASaturatedPeriod() throws SQLException {
    activeConnections = 10;
    WakeUpNotifier notifier = notifier(true);
    try (Listener listener = new Listener()) {
      for (int commit = 0; commit < 200; commit++) {
        notifier.committed();
      }
      await().untilAsserted(() -> assertThat(listener.received()).isPositive());
      int before = listener.received();

      notifier.committed();

      await().untilAsserted(() -> assertThat(listener.received()).isGreaterThan(before));
    }
  }

  @Test
  void survivesTheEndOfItsConnection() throws SQLException {
    WakeUpNotifier notifier = notifier(true);
    try (Listener listener = new Listener()) {
      notifier.committed();
      await().untilAsserted(() -> assertThat(listener.received()).isEqualTo(1));

      TestPostgres.shared()
          .admin()
          .execute(
              "select pg_terminate_backend(pid) from pg_stat_activity"
                  + " where application_name = 'order-service wake-up' and datname = '"
                  + databaseName()
                  + "'");

      commitUntil(notifier, () -> lost() > 0);
      int before = listener.received();
      commitUntil(notifier, () -> listener.received() > before);
    }
  }

  @Test
  void neverBlocksACommitWhileTheDatabaseIsUnavailable() throws SQLException {
    var connecting = new CountDownLatch(1);
    var url = new CompletableFuture<String>();
    JdbcConnectionDetails unavailable = mock();
    when(unavailable.getJdbcUrl())
        .thenAnswer(
            _ -> {
              connecting.countDown();
              return url.join();
            });
    WakeUpNotifier notifier = notifier(unavailable, settings(true), metrics);

    try {
      assertTimeoutPreemptively(
          Duration.ofMinutes(1),
          () -> {
            notifier.committed();
            connecting.await();
            for (int n = 0; n < 1_000; n++) {
              notifier.committed();
            }
          },
          "commits return while the notifier's connection attempt hangs");
    } finally {
      url.complete("jdbc:postgresql://localhost:" + Ports.free() + "/nowhere");
    }

    await().until(() -> lost() > 0);
    assertThat(sent()).isZero();
  }

  @Test
  void sendsNothingWhenDisabled() throws SQLException {
    WakeUpNotifier disabled = notifier(false);
    SimpleMeterRegistry others = new SimpleMeterRegistry();
    WakeUpNotifier other = notifier(database, settings(true), others);
    try (Listener listener = new Listener()) {
      disabled.committed();
      other.committed();

      await().untilAsserted(() -> assertThat(listener.received()).isEqualTo(1));
      assertThat(sent()).isZero();
    }
  }

  private WakeUpNotifier notifier(boolean enabled) throws SQLException {
    return notifier(database, settings(enabled), metrics);
  }

  private WakeUpNotifier notifier(
      JdbcConnectionDetails database, OutboxSettings settings, MeterRegistry metrics)
      throws SQLException {
    HikariDataSource pool =
        new HikariDataSource() {
          @Override
          public HikariPoolMXBean getHikariPoolMXBean() {
            return (HikariPoolMXBean)
                Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {HikariPoolMXBean.class},
                    (_, _, _) -> activeConnections);
          }
        };
    pool.setMaximumPoolSize(10);
    WakeUpNotifier notifier = new WakeUpNotifier(database, pool, settings, metrics);
    notifiers.add(notifier);
    notifier.open();
    return notifier;
  }

  /** Repeats the commit, because a connection ends asynchronously, and its notification is lost. */
  private static void commitUntil(WakeUpNotifier notifier, Callable<Boolean> condition) {
    await()
        .until(
            () -> {
              if (condition.call()) {
                return true;
              }
              notifier.committed();
              return false;
            });
  }

  private double lost() {
    return metrics.counter("outbox.doorbell.losses").count();
  }

  private double sent() {
    return metrics.counter("outbox.doorbell.rings").count();
  }

  private static String databaseName() {
    return database.jdbcUrl().replaceAll("^.*/|\\?.*$", "");
  }

  private static OutboxSettings settings(boolean enabled) {
    return new OutboxSettings(
        DataSize.ofKilobytes(900),
        new WakeUpSettings(
            enabled, Duration.ofMillis(50), Duration.ofMillis(20), Duration.ofMillis(100)));
  }

  /** Counts what comes over the channel. */
  private static final class Listener implements AutoCloseable {

    private final Connection connection = database.connect();
    private int received;

    Listener() throws SQLException {
      try (Statement statement = connection.createStatement()) {
        statement.execute("listen outbox");
      }
    }

    int received() throws SQLException {
      PGNotification[] notifications = connection.unwrap(PGConnection.class).getNotifications(1);
      received += notifications == null ? 0 : notifications.length;
      return received;
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }
}
