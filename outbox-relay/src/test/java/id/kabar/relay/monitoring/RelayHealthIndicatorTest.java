package id.kabar.relay.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.Mockito.mock;

import id.kabar.relay.Settings;
import id.kabar.relay.publish.Availability;
import id.kabar.relay.publish.RelayMetrics;
import id.kabar.relay.wakeup.WakeUpListener;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

class RelayHealthIndicatorTest {

  private static final Instant START = Instant.parse("2026-11-30T12:00:00Z");

  private Duration running = Duration.ZERO;
  private final RelayMetrics metrics =
      new RelayMetrics(new SimpleMeterRegistry(), () -> running.toNanos());
  private final Availability database =
      new Availability("PostgreSQL", Clock.fixed(START, ZoneOffset.UTC), () -> running.toNanos());
  private final RelayHealthIndicator indicator =
      new RelayHealthIndicator(
          mock(OutboxMonitor.class),
          metrics,
          mock(WakeUpListener.class),
          database,
          Settings.defaults());

  @Test
  void dueWorkAndNothingPublishedIsDown() {
    running = Duration.ofSeconds(90);
    OutboxStatus outbox = outbox(Duration.ofSeconds(80), null, 7);

    Health health = indicator.health(outbox, false);

    assertThat(health.getStatus()).isEqualTo(Status.DOWN);
    assertThat(health.getDetails().get("reason"))
        .isEqualTo("Events have been due for 80 s, but nothing was published for 90 s");
  }

  @Test
  void oldWorkThatIsBeingPublishedIsUp() {
    running = Duration.ofSeconds(90);
    OutboxStatus outbox = outbox(Duration.ofSeconds(80), null, 7);
    metrics.published(1);

    assertThat(indicator.health(outbox, false).getStatus()).isEqualTo(Status.UP);
  }

  @Test
  void showsAPauseAndStaysUp() {
    running = Duration.ofSeconds(90);
    OutboxStatus outbox = outbox(Duration.ofSeconds(80), START, 7);

    Health health = indicator.health(outbox, false);

    assertThat(health.getStatus()).isEqualTo(Status.UP);
    assertThat(health.getDetails()).containsEntry("pausedSince", START);
  }

  @Test
  void showsFailingNotificationsAndTooFewPartitions() {
    OutboxStatus outbox = outbox(Duration.ZERO, null, 2);

    Health health = indicator.health(outbox, true);

    assertThat(health.getStatus()).isEqualTo(Status.UP);
    assertThat(health.getDetails()).containsKeys("doorbell", "archive");
  }

  @Test
  void healthyRelayShowsOnlyTheMeasurement() {
    OutboxStatus outbox = outbox(Duration.ZERO, null, 7);

    assertThat(indicator.health(outbox, false).getDetails())
        .containsOnlyKeys("pending", "parked", "oldestDueSeconds");
  }

  @Test
  void outboxThatCannotBeMeasuredHasNoFigures() {
    database.failed("connection refused");
    running = Duration.ofSeconds(90);

    assertThat(indicator.health().getStatus()).isEqualTo(Status.DOWN);
    assertThat(indicator.health().getDetails())
        .containsOnly(
            entry("unreachableSince", START.minusSeconds(90)),
            entry("reason", "connection refused"));
  }

  private static OutboxStatus outbox(
      Duration oldestDue, @Nullable Instant pausedSince, int daysAhead) {
    var bucket = new OutboxStatus.Bucket(0, 1, 1, 0, oldestDue, pausedSince);
    return new OutboxStatus(List.of(bucket), 1, 0, 0, 0, daysAhead, 1, 2);
  }
}
