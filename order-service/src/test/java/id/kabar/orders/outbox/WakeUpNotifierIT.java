package id.kabar.orders.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.unit.DataSize;

class WakeUpNotifierIT {

  private static Database database;

  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final List<WakeUpNotifier> notifiers = new ArrayList<>();
  private final MockEnvironment environment = new MockEnvironment();
  private int activeConnections = 1;

  @BeforeAll
  static void aDatabase() {
    database = TestPostgres.shared().freshDatabase("notifier", "order_service");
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

  @ParameterizedTest
  @ValueSource(strings = {"outbox.wake-up.max-delay", "outbox.doorbell.pause"})
  @ExtendWith(OutputCaptureExtension.class)
  void logsTheObsoleteDelay(String setting, CapturedOutput output) throws SQLException {
    environment.setProperty(setting, "4ms");

    notifier(false);

    assertThat(output).contains("Ignoring obsolete setting", setting);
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

      await()
          .untilAsserted(
              () -> {
                notifier.committed();
                assertThat(listener.received()).isGreaterThan(1);
              });
      assertThat(metrics.counter("outbox.doorbell.losses").count()).isPositive();
    }
  }

  @Test
  void neverBlocksACommitWhileTheDatabaseIsUnavailable() throws SQLException {
    Database unavailable = new Database("jdbc:postgresql://localhost:1/nowhere", "", "");
    WakeUpNotifier notifier = notifier(unavailable, settings(true), metrics);
    long start = System.nanoTime();

    for (int n = 0; n < 100_000; n++) {
      notifier.committed();
    }

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(2));
    await()
        .untilAsserted(
            () -> assertThat(metrics.counter("outbox.doorbell.losses").count()).isPositive());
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

  private WakeUpNotifier notifier(Database database, OutboxSettings settings, MeterRegistry metrics)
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
    WakeUpNotifier notifier = new WakeUpNotifier(database, pool, settings, metrics, environment);
    notifiers.add(notifier);
    notifier.open();
    return notifier;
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
