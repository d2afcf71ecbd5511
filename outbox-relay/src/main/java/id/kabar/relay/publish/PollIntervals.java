package id.kabar.relay.publish;

import id.kabar.relay.RelaySettings;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.springframework.util.backoff.BackOffExecution;
import org.springframework.util.backoff.ExponentialBackOff;

/** When one worker polls, unless a wake-up notification comes first. Not thread-safe. */
final class PollIntervals {

  /** Writers that notify decide when a batch is due; an earlier poll would only split it. */
  static final Duration BESIDE_NOTIFICATIONS = Duration.ofMillis(400);

  private final ExponentialBackOff backOff;
  private final LongSupplier notifications;
  private BackOffExecution intervals;
  private long notificationsAtClaim;
  private long notificationsAtWait;

  /**
   * @param notifications how many have arrived from writers
   */
  PollIntervals(RelaySettings.Poll settings, LongSupplier notifications) {
    this.notifications = notifications;
    backOff = new ExponentialBackOff(Math.max(1, settings.minInterval().toMillis()), 2);
    backOff.setMaxInterval(Math.max(1, settings.maxInterval().toMillis()));
    intervals = backOff.start();
  }

  void beforeClaim() {
    notificationsAtClaim = notifications.getAsLong();
  }

  /** Starts again at the minimum interval. */
  void reset() {
    intervals = backOff.start();
  }

  /**
   * @param heldBuckets whether the last claim found events. After a notification during that batch,
   *     another worker may have skipped new events in its locked buckets.
   */
  Duration next(boolean heldBuckets) {
    long now = notifications.getAsLong();
    boolean writersNotify = now != notificationsAtWait;
    boolean maybeSkipped = heldBuckets && now != notificationsAtClaim;
    notificationsAtWait = now;
    long minimum = writersNotify && !maybeSkipped ? BESIDE_NOTIFICATIONS.toMillis() : 0;
    return Duration.ofMillis(Math.max(minimum, intervals.nextBackOff()));
  }
}
