package id.kabar.relay;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers whether a server answers and, if not, since when and why. Health shows it, and the log
 * gets one line when an outage begins and one when it ends, however often the workers try.
 */
final class Availability {

  private static final Logger log = LoggerFactory.getLogger(Availability.class);

  /** A time without answers. */
  record Outage(Instant since, String reason) {}

  private final String name;
  private final Clock clock;
  private final LongSupplier nanoTime;
  private volatile @Nullable String reason;
  private long firstMissed;
  private long lastMissed;

  /**
   * @param clock only tells people since when; it may be set back at any time
   * @param nanoTime a monotonic clock, as {@link System#nanoTime()}
   */
  Availability(String name, Clock clock, LongSupplier nanoTime) {
    this.name = name;
    this.clock = clock;
    this.nanoTime = nanoTime;
  }

  void answered() {
    if (reason == null) {
      return;
    }
    synchronized (this) {
      if (reason != null) {
        reason = null;
        log.info("{} is available again after {} s", name, since(firstMissed).toSeconds());
      }
    }
  }

  synchronized void missed(String reason) {
    lastMissed = nanoTime.getAsLong();
    if (this.reason == null) {
      firstMissed = lastMissed;
      log.warn("{} is unavailable; retrying: {}", name, reason);
    }
    this.reason = reason;
  }

  /** Whether nobody has missed an answer for so long, though none may have asked either. */
  synchronized boolean notMissedFor(Duration length) {
    return reason == null || since(lastMissed).compareTo(length) > 0;
  }

  synchronized @Nullable Outage outage() {
    String why = reason;
    Instant since = clock.instant().minus(since(firstMissed)).truncatedTo(ChronoUnit.SECONDS);
    return why == null ? null : new Outage(since, why);
  }

  private Duration since(long time) {
    return Duration.ofNanos(nanoTime.getAsLong() - time);
  }
}
