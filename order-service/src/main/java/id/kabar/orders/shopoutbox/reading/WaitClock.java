package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.shopoutbox.table.Mark;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.orders.shopoutbox.table.Schedule;
import java.time.Duration;

/**
 * Measures how long rows have waited. Only time in which the reader kept up counts: during an
 * outage or a backlog, the payment may be in the table already. Times are epoch milliseconds.
 */
final class WaitClock {

  private static final long MIN_DELAY = 1_000;
  private static final long MAX_DELAY = 30_000;

  /** A longer interval between two polls is an outage. */
  private static final long MAX_POLL_INTERVAL = 15_000;

  private final long maxWait;
  private volatile long now;
  private volatile long keptUpSince = Long.MAX_VALUE;

  WaitClock(Duration maxWait) {
    this.maxWait = maxWait.toMillis();
  }

  void polled(long time) {
    keptUpSince = time - now > MAX_POLL_INTERVAL ? time : Math.min(keptUpSince, time);
    now = time;
  }

  void fellBehind() {
    keptUpSince = Long.MAX_VALUE;
  }

  long now() {
    return now;
  }

  boolean isExpired(Row row) {
    return waited(row) >= maxWait;
  }

  /** How much longer a row may wait. One whose order is in the table waits at least briefly. */
  Duration remaining(Row row, boolean mustWait) {
    return Duration.ofMillis(Math.max(mustWait ? MIN_DELAY : 0, maxWait - waited(row)));
  }

  /** The delay grows with the wait. A row in the table that ends the wait does not depend on it. */
  Mark postpone(Row row, String reason) {
    long waited = waited(row);
    long delay = Math.clamp(Math.min(waited / 4, maxWait - waited), MIN_DELAY, MAX_DELAY);
    return Mark.postponed(row, reason, now + delay, waited);
  }

  private long waited(Row row) {
    return row.schedule() instanceof Schedule.Postponed last
        ? last.waited() + Math.max(0, now - Math.max(last.postponedAt(), keptUpSince))
        : 0;
  }
}
