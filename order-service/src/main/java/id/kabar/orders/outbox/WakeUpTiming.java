package id.kabar.orders.outbox;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Kabar's batching rule: notifications are at least the maximum interval apart, multiplied by the
 * share of database connections that are busy on average. A lone commit is notified at once, and
 * batches grow with the load. No later stage waits for a batch; each takes what has accumulated.
 */
final class WakeUpTiming {

  /** The average spans about this many commits, so that a short burst delays nothing. */
  private static final int AVERAGED_COMMITS = 64;

  private final Duration maxInterval;
  private final DoubleSupplier poolUsage;

  private double averageUsage;
  private boolean pending;
  private long lastNotification;

  /**
   * @param poolUsage the share of the connections that other transactions hold, from 0 to 1
   */
  WakeUpTiming(Duration maxInterval, DoubleSupplier poolUsage) {
    this.maxInterval = maxInterval;
    this.poolUsage = poolUsage;
    this.lastNotification = System.nanoTime() - maxInterval.toNanos();
  }

  /** Records that a transaction has committed an event. */
  synchronized void committed() {
    averageUsage += (poolUsage.getAsDouble() - averageUsage) / AVERAGED_COMMITS;
    if (!pending) {
      pending = true;
      notifyAll();
    }
  }

  /** Returns when a notification is due. It covers all commits so far. */
  synchronized void awaitDue() throws InterruptedException {
    while (!pending) {
      wait();
    }
    for (long left = nanosLeft(); left > 0; left = nanosLeft()) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    pending = false;
    lastNotification = System.nanoTime();
  }

  /** The minimum time between notifications at the current load. */
  synchronized Duration interval() {
    return Duration.ofNanos((long) (maxInterval.toNanos() * averageUsage));
  }

  private long nanosLeft() {
    return lastNotification + interval().toNanos() - System.nanoTime();
  }
}
