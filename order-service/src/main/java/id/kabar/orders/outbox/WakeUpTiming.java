package id.kabar.orders.outbox;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Kabar's batching rule: a commit is notified at once, unless half of the database connections are
 * busy on average; then one notification covers all commits of an interval. No later stage waits
 * for a batch; each takes what has accumulated.
 */
final class WakeUpTiming {

  /** By Little's law, half of the load that the pool can carry keeps at most this share busy. */
  private static final double SATURATED = 0.5;

  /** The average spans about this many commits, so that a short burst delays nothing. */
  private static final int AVERAGED_COMMITS = 64;

  private final Duration interval;
  private final DoubleSupplier poolUsage;

  private double averageUsage;
  private boolean pending;
  private long lastNotification;

  /**
   * @param poolUsage the share of the connections that other transactions hold, from 0 to 1
   */
  WakeUpTiming(Duration interval, DoubleSupplier poolUsage) {
    this.interval = interval;
    this.poolUsage = poolUsage;
    this.lastNotification = System.nanoTime() - interval.toNanos();
  }

  /** Records that a transaction has committed an event. */
  synchronized void committed() {
    averageUsage += (poolUsage.getAsDouble() - averageUsage) / AVERAGED_COMMITS;
    if (!pending || averageUsage < SATURATED) {
      notifyAll();
    }
    pending = true;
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

  private long nanosLeft() {
    return averageUsage < SATURATED ? 0 : lastNotification + interval.toNanos() - System.nanoTime();
  }
}
