package id.kabar.orders.outbox;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Kabar's batching rule: batches save CPU time and cost latency, so notifications wait only when
 * the database connections are becoming scarce. No later stage delays an email for a batch; each
 * takes what has accumulated.
 */
final class WakeUpTiming {

  /** The average spans about this many commits, so that a short burst delays nothing. */
  private static final int AVERAGED_COMMITS = 64;

  // Between these shares of busy connections, the interval grows from zero to its maximum.
  private static final double LIGHT_USAGE = 0.2;
  private static final double HEAVY_USAGE = 0.7;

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
    double load = (averageUsage - LIGHT_USAGE) / (HEAVY_USAGE - LIGHT_USAGE);
    return Duration.ofNanos((long) (maxInterval.toNanos() * Math.clamp(load, 0, 1)));
  }

  private long nanosLeft() {
    return lastNotification + interval().toNanos() - System.nanoTime();
  }
}
