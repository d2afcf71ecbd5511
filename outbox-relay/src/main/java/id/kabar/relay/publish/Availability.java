package id.kabar.relay.publish;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records whether a server is available and, if not, since when and why. Health shows it, and the
 * log gets one line when an outage begins and one when it ends, however often the workers retry.
 */
public final class Availability {

  private static final Logger log = LoggerFactory.getLogger(Availability.class);

  /** A period in which every request failed. */
  public record Outage(Instant since, String reason) {}

  private final String name;
  private final Clock clock;
  private final LongSupplier nanoTime;
  private volatile @Nullable String reason;
  private long firstFailure;
  private long lastFailure;

  /**
   * @param clock only dates an outage for operators; it may be set back at any time
   * @param nanoTime a monotonic clock, as {@link System#nanoTime()}
   */
  public Availability(String name, Clock clock, LongSupplier nanoTime) {
    this.name = name;
    this.clock = clock;
    this.nanoTime = nanoTime;
  }

  void succeeded() {
    if (reason == null) {
      return;
    }
    synchronized (this) {
      if (reason != null) {
        reason = null;
        log.info("{} is available again after {} s", name, since(firstFailure).toSeconds());
      }
    }
  }

  public synchronized void failed(String reason) {
    lastFailure = nanoTime.getAsLong();
    if (this.reason == null) {
      firstFailure = lastFailure;
      log.warn("{} is unavailable; retrying: {}", name, reason);
    }
    this.reason = reason;
  }

  /** Whether no request has failed for this long, even if none was made. */
  synchronized boolean noFailureFor(Duration length) {
    return reason == null || since(lastFailure).compareTo(length) > 0;
  }

  public synchronized @Nullable Outage outage() {
    String why = reason;
    Instant since = clock.instant().minus(since(firstFailure)).truncatedTo(ChronoUnit.SECONDS);
    return why == null ? null : new Outage(since, why);
  }

  private Duration since(long time) {
    return Duration.ofNanos(nanoTime.getAsLong() - time);
  }
}
