package id.kabar.notification.kafka;

import java.time.Duration;

/**
 * Spaces a busy consumer's polls, so that batches grow with the load. A lone event and a backlog
 * cause no pause. Not thread-safe.
 */
final class PollPacing {

  static final Duration INTERVAL = Duration.ofMillis(30);

  /** Records per second below which a pause would gather too few to be worth it. */
  private static final double BUSY_RATE = 60;

  /** A batch that already spreads the cost of its statement. */
  private static final int LARGE_BATCH = 100;

  /** Records per second, averaged exponentially over one second. */
  private double rate;

  private long previousStart;

  /**
   * Returns the pause after a batch whose processing started and ended at these nanosecond times.
   */
  Duration pauseAfter(int records, long start, long end) {
    rate = records + (rate == 0 ? 0 : rate * Math.exp((previousStart - start) / 1e9));
    previousStart = start;
    Duration remaining = INTERVAL.minusNanos(end - start);
    return rate < BUSY_RATE || records >= LARGE_BATCH || remaining.isNegative()
        ? Duration.ZERO
        : remaining;
  }
}
