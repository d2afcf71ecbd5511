package id.kabar.notification.sending;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Spaces the writes of results under a sustained load, so that they share commits and rarely delay
 * a claim. A short burst is written without waiting.
 */
final class WritePace {

  private static final long INTERVAL = Duration.ofMillis(50).toNanos();
  private static final int BURST = 20;

  private final LongSupplier nanoTime;
  private long nextAt;

  WritePace(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.nextAt = nanoTime.getAsLong() - BURST * INTERVAL;
  }

  synchronized void onWrite() {
    long now = nanoTime.getAsLong();
    nextAt = now + Math.clamp(nextAt - now, -BURST * INTERVAL, 0) + INTERVAL;
  }

  synchronized Duration untilNextWrite() {
    return Duration.ofNanos(Math.max(0, nextAt - nanoTime.getAsLong()));
  }
}
