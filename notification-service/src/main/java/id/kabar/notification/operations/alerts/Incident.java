package id.kabar.notification.operations.alerts;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an incident begins and ends: only after every observation of a period agrees.
 *
 * @param open whether the incident has begun and not ended
 * @param differsSince since when the observations contradict {@code open}; null if the latest
 *     agrees
 * @param unposted whether the message of the latest change still awaits its post
 */
record Incident(
    boolean open, @Nullable Instant differsSince, Instant observedAt, boolean unposted) {

  /** A condition that returns within this time belongs to the same incident. */
  static final Duration END_DELAY = Duration.ofMinutes(5);

  /** A longer time without an observation does not count toward a delay. */
  static final Duration MAX_GAP = Duration.ofMinutes(2);

  /**
   * While an incident is about to begin, an absence counts only this long after the condition was
   * last seen. It may hold on one instance only, and each instance observes every 15 seconds.
   */
  static final Duration ABSENCE_DELAY = Duration.ofSeconds(45);

  Incident observe(boolean holds, Instant now) {
    if (holds && !open && unposted) {
      return new Incident(true, null, now, false); // the channel still shows the problem
    }
    if (!holds && !open && differsSince != null && now.isBefore(observedAt.plus(ABSENCE_DELAY))) {
      return this;
    }
    if (holds == open) {
      return new Incident(open, null, now, unposted);
    }
    boolean continues = differsSince != null && !now.isAfter(observedAt.plus(MAX_GAP));
    return new Incident(open, continues ? differsSince : now, now, unposted);
  }

  /** A change waits for the previous message, so an unavailable webhook builds no backlog. */
  boolean isDueToChange(Duration beginDelay) {
    return !unposted
        && differsSince != null
        && !observedAt.isBefore(differsSince.plus(open ? END_DELAY : beginDelay));
  }

  /** Whether the channel shows the problem, and the latest observation confirms it. */
  boolean continues() {
    return open && differsSince == null && !unposted;
  }

  /** Begins or ends the incident. */
  Incident change() {
    return new Incident(!open, null, observedAt, true);
  }
}
