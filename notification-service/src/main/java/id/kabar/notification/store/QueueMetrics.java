package id.kabar.notification.store;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Component;

/** Counts the transitions that this instance has made. */
@Component
public final class QueueMetrics {

  private final MeterRegistry meters;
  private final Clock clock;
  private final Counter duplicates;
  private final Counter expired;
  private volatile Instant lastFinished;
  private volatile long lastExpiry;

  public QueueMetrics(MeterRegistry meters, Clock clock) {
    this.meters = meters;
    this.clock = clock;
    this.lastFinished = clock.instant();
    this.duplicates = meters.counter("notification.duplicates");
    TimeGauge.builder(
            "notification.last_progress",
            this,
            TimeUnit.MILLISECONDS,
            metrics -> metrics.lastFinished.toEpochMilli())
        .description("When an event was last sent, skipped or dead-lettered")
        .register(meters);
    this.expired = meters.counter("notification.expired");
    TimeGauge.builder(
            "notification.last_expiry", this, TimeUnit.MILLISECONDS, metrics -> metrics.lastExpiry)
        .description("When an expired email was last closed; 0 if none was")
        .register(meters);
    for (Cause cause : Cause.values()) {
      deadLettered(cause, 0); // alerts miss the first increment of a counter that did not exist
    }
  }

  public void deadLettered(Cause cause, long count) {
    meters.counter("notification.dead_lettered", "cause", cause.name()).increment((double) count);
  }

  public void duplicates(long count) {
    if (count > 0) {
      duplicates.increment((double) count);
      finished();
    }
  }

  public void expired(int count) {
    expired.increment(count);
    lastExpiry = clock.millis();
    finished();
  }

  public void finished() {
    lastFinished = clock.instant();
  }

  public Instant lastFinished() {
    return lastFinished;
  }
}
