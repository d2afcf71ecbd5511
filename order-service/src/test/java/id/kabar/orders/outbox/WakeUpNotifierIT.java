package id.kabar.orders.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.outbox.OutboxSettings.WakeUpSettings;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.springframework.util.unit.DataSize;

class WakeUpNotifierIT {

  private static final Duration PAUSE = Duration.ofMillis(5);
  private static Database database;

  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final List<WakeUpNotifier> bells = new ArrayList<>();

  @BeforeAll
  static void aDatabase() {
    database = TestPostgres.shared().freshDatabase("bell", "order_service");
  }

  @AfterEach
  void closeBells() throws InterruptedException {
    for (WakeUpNotifier bell : bells) {
      bell.close();
    }
  }

  @Test
  void theLastRingIsNotForgotten() throws SQLException {
    WakeUpNotifier bell = bell(true, Duration.ofMillis(50));
    bell.expect(); // and is not over soon
    try (Listener listener = new Listener()) {
      ring(bell);
      await().untilAsserted(() -> assertThat(listener.heard()).isEqualTo(1));

      ring(bell); // within the pause: later, but not never

      await().untilAsserted(() -> assertThat(listener.heard()).isEqualTo(2));
    }
  }

  @Test
  void survivesTheEndOfItsConnection() throws SQLException {
    WakeUpNotifier bell = bell(true, PAUSE);
    try (Listener listener = new Listener()) {
      ring(bell);
      await().untilAsserted(() -> assertThat(listener.heard()).isEqualTo(1));

      TestPostgres.shared()
          .admin()
          .execute(
              "select pg_terminate_backend(pid) from pg_stat_activity"
                  + " where application_name = 'order-service doorbell' and datname = '"
                  + databaseName()
                  + "'");

      await()
          .untilAsserted(
              () -> {
                ring(bell);
                assertThat(listener.heard()).isGreaterThan(1);
              });
      assertThat(metrics.counter("outbox.doorbell.losses").count()).isPositive();
    }
  }

  @Test
  void neverHoldsUpWhoRingsItWhileNobodyAnswers() {
    Database nobody = new Database("jdbc:postgresql://localhost:1/nowhere", "", "");
    WakeUpNotifier bell = bell(nobody, settings(true, PAUSE), metrics);
    long start = System.nanoTime();

    for (int n = 0; n < 100_000; n++) {
      ring(bell);
    }

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(2));
    await()
        .untilAsserted(
            () -> assertThat(metrics.counter("outbox.doorbell.losses").count()).isPositive());
    assertThat(rings()).isZero();
  }

  @Test
  void disabledItStaysSilent() throws SQLException {
    WakeUpNotifier silent = bell(false, PAUSE);
    SimpleMeterRegistry others = new SimpleMeterRegistry();
    WakeUpNotifier other = bell(database, settings(true, PAUSE), others);
    try (Listener listener = new Listener()) {
      ring(silent);
      ring(other);

      await().untilAsserted(() -> assertThat(listener.heard()).isEqualTo(1));
      assertThat(rings()).isZero();
    }
  }

  private WakeUpNotifier bell(boolean enabled, Duration pause) {
    return bell(database, settings(enabled, pause), metrics);
  }

  private WakeUpNotifier bell(Database database, OutboxSettings settings, MeterRegistry metrics) {
    WakeUpNotifier bell = new WakeUpNotifier(database, settings, metrics);
    bells.add(bell);
    bell.open();
    return bell;
  }

  /** A transaction, from its event to its end. */
  private static void ring(WakeUpNotifier bell) {
    bell.expect();
    bell.ring();
    bell.over();
  }

  private double rings() {
    return metrics.counter("outbox.doorbell.rings").count();
  }

  private static String databaseName() {
    return database.jdbcUrl().replaceAll("^.*/|\\?.*$", "");
  }

  private static OutboxSettings settings(boolean enabled, Duration pause) {
    return new OutboxSettings(
        DataSize.ofKilobytes(900),
        new WakeUpSettings(
            enabled, pause, Duration.ZERO, Duration.ofMillis(20), Duration.ofMillis(100)));
  }

  /** Counts what comes over the channel. */
  private static final class Listener implements AutoCloseable {

    private final Connection connection = database.connect();
    private int heard;

    Listener() throws SQLException {
      try (Statement statement = connection.createStatement()) {
        statement.execute("listen outbox");
      }
    }

    int heard() throws SQLException {
      PGNotification[] news = connection.unwrap(PGConnection.class).getNotifications(1);
      heard += news == null ? 0 : news.length;
      return heard;
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }
}
