package id.kabar.relay.publish;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Counts and times this relay's work. */
public final class RelayMetrics {

  private final LongSupplier nanoTime;
  private final Counter published;
  private final Timer publish;
  private final Timer claim;
  private final DistributionSummary batch;
  private final Counter wakeUpHits;
  private final Counter wakeUpMisses;
  private final Counter unmarked;
  private final Counter replayed;
  private volatile long lastPublished;

  /**
   * @param nanoTime a monotonic clock, as {@link System#nanoTime()}
   */
  public RelayMetrics(MeterRegistry meters, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastPublished = nanoTime.getAsLong();
    published =
        counter("outbox.published", "Events acknowledged by Kafka and marked published", meters);
    publish =
        Timer.builder("outbox.publish")
            .description("Time from a batch's first send to its last acknowledgment")
            .register(meters);
    claim =
        Timer.builder("outbox.claim")
            .description("Time to lock a batch's buckets and read their events")
            .register(meters);
    batch =
        DistributionSummary.builder("outbox.batch.size")
            .description("Events per non-empty batch")
            .register(meters);
    String wakeUps = "Batches started by a wake-up notification (hit) or a poll (miss)";
    wakeUpHits = counter("outbox.doorbell", wakeUps, meters, "result", "hit");
    wakeUpMisses = counter("outbox.doorbell", wakeUps, meters, "result", "miss");
    String duplicates = "Events published again after a failed commit or in a replay";
    unmarked = counter("outbox.repeats", duplicates, meters, "cause", "unsettled");
    replayed = counter("outbox.repeats", duplicates, meters, "cause", "replay");
  }

  private static Counter counter(
      String name, String description, MeterRegistry meters, String... tags) {
    return Counter.builder(name).description(description).tags(tags).register(meters);
  }

  public void claimed(int events, Duration took) {
    claim.record(took);
    if (events > 0) {
      batch.record(events);
    }
  }

  public void sent(Duration took) {
    publish.record(took);
  }

  /** The maximum of the meter registry's last few minutes. */
  public Duration maxSendTime() {
    return Duration.ofNanos((long) publish.max(TimeUnit.NANOSECONDS));
  }

  public void published(int events) {
    if (events > 0) {
      published.increment(events);
      lastPublished = nanoTime.getAsLong();
    }
  }

  void foundWork(boolean notified) {
    (notified ? wakeUpHits : wakeUpMisses).increment();
  }

  /** Kafka confirmed the events, but marking them published failed. */
  void unmarked(int events) {
    unmarked.increment(events);
  }

  public void replayed(int events) {
    replayed.increment(events);
  }

  public Duration sinceLastPublished() {
    return Duration.ofNanos(nanoTime.getAsLong() - lastPublished);
  }
}
