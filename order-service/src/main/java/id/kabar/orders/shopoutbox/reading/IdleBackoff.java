package id.kabar.orders.shopoutbox.reading;

import java.time.Duration;

/** Lengthens the pause between polls while they find nothing, up to its maximum after a minute. */
final class IdleBackoff {

  /** With the poll itself, a new row is still read within two seconds. */
  private static final long MAX_PAUSE_MILLIS = 1500;

  /** A shop that writes a few rows a minute is not idle. */
  private static final long GROWS_AFTER_MILLIS = 30_000;

  private static final long MAX_REACHED_AFTER_MILLIS = 60_000;

  private long idleMillis;

  /** Takes the pause that a poll requires, which is zero if it made progress. */
  Duration lengthen(Duration pause) {
    idleMillis = pause.isZero() ? 0 : Math.min(idleMillis, MAX_REACHED_AFTER_MILLIS);
    long grown =
        MAX_PAUSE_MILLIS
            * (idleMillis - GROWS_AFTER_MILLIS)
            / (MAX_REACHED_AFTER_MILLIS - GROWS_AFTER_MILLIS);
    long millis = Math.max(pause.toMillis(), grown);
    idleMillis += millis;
    return Duration.ofMillis(millis);
  }
}
