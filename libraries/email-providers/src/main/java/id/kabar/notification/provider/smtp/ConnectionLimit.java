package id.kabar.notification.provider.smtp;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How many connections the server currently allows. The limit drops when the server rejects a
 * connection. One more is tried later, less often each time that the server confirms the limit.
 */
final class ConnectionLimit {

  private static final Duration MIN_DELAY = Duration.ofMillis(500);
  private static final Duration MAX_DELAY = Duration.ofMinutes(1);

  private final int maximum;
  private final LongSupplier nanoTime;
  private int current;
  private int lastAllowed;
  private long delayNanos;
  private long growAt;

  ConnectionLimit(int maximum, LongSupplier nanoTime) {
    this.maximum = maximum;
    this.nanoTime = nanoTime;
    this.current = maximum;
    this.growAt = nanoTime.getAsLong();
  }

  synchronized int current() {
    return current;
  }

  /** The server rejected a connection while this many others were open or being opened. */
  synchronized void rejectedBeside(int others) {
    current = Math.clamp(others, 1, current);
    delayNanos =
        current == lastAllowed
            ? Math.min(2 * delayNanos, MAX_DELAY.toNanos())
            : MIN_DELAY.toNanos();
    lastAllowed = others;
    growAt = nanoTime.getAsLong() + delayNanos;
  }

  /** A call succeeded while this many connections were established. */
  synchronized void succeededWith(int established) {
    if (established >= current && current < maximum && nanoTime.getAsLong() - growAt >= 0) {
      current++;
    }
  }
}
