package id.kabar.relay.wakeup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.atLeast;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import id.kabar.relay.RelaySettings;
import id.kabar.relay.Settings;
import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.publish.GivenRelay;
import id.kabar.relay.publish.GivenTopic;
import io.micrometer.core.instrument.Timer;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** What wakes a relay, and how seldom it polls otherwise. */
@Tag("slow")
class WakeUpListenerIT {

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  @Test
  void publishesEveryEventOnNotificationsAlone() {
    try (GivenRelay relay =
        new GivenRelay(outbox, topic, "poll.min-interval=1h", "poll.max-interval=1h").start()) {
      for (int i = 1; i <= 20; i++) {
        outbox.append("key-" + i);
        await() // once it listens
            .until(
                () -> {
                  outbox.execute("notify outbox");
                  return outbox.pending() == 0;
                });
      }
      assertThat(relay.meters.counter("outbox.doorbell", "result", "hit").count()).isPositive();
    }
  }

  @Test
  void wakesOneRelayAndAnotherWhenThatOneStops() throws InterruptedException {
    WakeUp first = new WakeUp();
    WakeUp second = new WakeUp();
    JdbcClient jdbc = JdbcClient.create(outbox.dataSource());
    // A listener whose test times out reconnects, which counts as another notification.
    RelaySettings settings = Settings.of("wake-up.test-timeout=1h");
    var one = new WakeUpListener(outbox.relay(), jdbc, first, settings);
    var other = new WakeUpListener(outbox.relay(), jdbc, second, settings);
    try {
      one.start();
      other.start();
      await().until(() -> first.isStandby() || second.isStandby());
      WakeUp standby = first.isStandby() ? first : second;
      WakeUp holder = standby == first ? second : first;
      assertThat(standby.await(Duration.ZERO)).as("woken once at its start").isTrue();
      assertThat(holder.await(Duration.ZERO)).isTrue();

      outbox.execute("notify outbox");

      assertThat(holder.await(Duration.ofMinutes(1))).isTrue();
      await().until(() -> standby.notifications() == 2);
      assertThat(standby.await(Duration.ZERO)).isFalse();
      assertThat((standby == first ? one : other).maxPollInterval()).hasMillis(400);

      (holder == first ? one : other).stop();
      await().until(() -> !standby.isStandby());
      outbox.execute("notify outbox");

      assertThat(standby.await(Duration.ofMinutes(1))).isTrue();
    } finally {
      one.stop();
      other.stop();
    }
  }

  /** As behind a transaction pooler: LISTEN is accepted, and nothing is delivered. */
  @Test
  void pollsMoreOftenWhenTheTestNotificationDoesNotArrive() {
    JdbcClient elsewhere = JdbcClient.create(GivenOutbox.withoutTables().dataSource());
    RelaySettings settings = Settings.of("wake-up.test-timeout=100ms");
    WakeUpListener listener = new WakeUpListener(outbox.relay(), elsewhere, new WakeUp(), settings);
    assertThat(listener.maxPollInterval()).isEqualTo(Duration.ofSeconds(1));
    listener.start();

    await().until(listener::isFailing);

    assertThat(listener.maxPollInterval()).isEqualTo(Duration.ofMillis(400));
    listener.stop();
  }

  @Test
  void recoversBeforeTheNextTestIntervalWhenATestCouldNotBeSent() throws SQLException {
    DataSource elsewhere = GivenOutbox.withoutTables().dataSource();
    DataSource stalling = mock();
    when(stalling.getConnection())
        .thenAnswer(_ -> elsewhere.getConnection()) // the first test does not arrive
        .thenThrow(new SQLException("The pool has no connection"))
        .thenAnswer(_ -> outbox.dataSource().getConnection());
    RelaySettings settings = Settings.of("wake-up.test-timeout=100ms", "wake-up.test-interval=1h");
    var listener =
        new WakeUpListener(outbox.relay(), JdbcClient.create(stalling), new WakeUp(), settings);
    try {
      listener.start();

      await().untilAsserted(() -> verify(stalling, atLeast(3)).getConnection());
      await().until(() -> !listener.isFailing());
    } finally {
      listener.stop();
    }
  }

  /**
   * A lower bound on the time, so a slow machine cannot fail it. A second worker could back off
   * later than the first.
   */
  @Test
  void idleRelayBacksOffToItsMaximumPollInterval() {
    try (GivenRelay relay =
        new GivenRelay(outbox, topic, "poll.max-interval=250ms", "workers=1").start()) {
      outbox.append("a");
      outbox.awaitPublished();
      Timer polls = relay.meters.timer("outbox.claim");
      long backedOff = polls.count() + 6; // the worker doubles 20 ms four times
      await().until(() -> polls.count() >= backedOff);

      long start = System.nanoTime();
      long before = polls.count();
      await().until(() -> polls.count() >= before + 6);

      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(1));
      assertThat(relay.watermarks.starts().wantTransaction()).isFalse();
    }
  }
}
