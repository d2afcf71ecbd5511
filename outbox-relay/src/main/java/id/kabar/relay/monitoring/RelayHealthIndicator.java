package id.kabar.relay.monitoring;

import id.kabar.relay.RelaySettings;
import id.kabar.relay.publish.Availability;
import id.kabar.relay.publish.RelayMetrics;
import id.kabar.relay.wakeup.WakeUpListener;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** Down while due work waits and nothing is published, or the outbox cannot be reached. */
@Component
record RelayHealthIndicator(
    OutboxMonitor monitor,
    RelayMetrics metrics,
    WakeUpListener listener,
    Availability database,
    RelaySettings settings)
    implements HealthIndicator {

  /** The alert rules in docs/ name the same number. */
  private static final int FEW_DAYS = 3;

  @Override
  public Health health() {
    return health(monitor.last(), listener.isFailing());
  }

  /**
   * Derives the health from a measurement.
   *
   * @param outbox null while it cannot be measured
   */
  Health health(@Nullable OutboxStatus outbox, boolean wakeUpFailing) {
    Health.Builder health = Health.up();
    if (outbox != null) {
      addMeasurement(outbox, health);
    }
    Availability.Outage outage = database.outage();
    if (outage != null) {
      health
          .down()
          .withDetail("unreachableSince", outage.since())
          .withDetail("reason", outage.reason());
    }
    if (wakeUpFailing) {
      health.withDetail(
          "doorbell",
          "Wake-up notifications are not arriving, so new events wait for the next poll; see"
              + " relay.wake-up.*");
    }
    if (outbox != null && outbox.archiveDaysAhead() < FEW_DAYS) {
      health.withDetail(
          "archive",
          "only "
              + outbox.archiveDaysAhead()
              + " days have partitions: published events will go to the archive's default partition");
    }
    return health.build();
  }

  private void addMeasurement(OutboxStatus outbox, Health.Builder health) {
    Duration stalledAfter = settings.health().stalledAfter();
    Duration idle = metrics.sinceLastPublished();
    Instant pausedSince = outbox.pausedSince();
    if (pausedSince != null) {
      health.withDetail("pausedSince", pausedSince);
    } else if (outbox.oldestDue().compareTo(stalledAfter) > 0 && idle.compareTo(stalledAfter) > 0) {
      health
          .down()
          .withDetail(
              "reason",
              "Events have been due for "
                  + outbox.oldestDue().toSeconds()
                  + " s, but nothing was published for "
                  + idle.toSeconds()
                  + " s");
    }
    health
        .withDetail("pending", outbox.pending())
        .withDetail("parked", outbox.parked())
        .withDetail("oldestDueSeconds", outbox.oldestDue().toSeconds());
  }
}
