package id.kabar.orders.shopoutbox.reading;

import java.time.Duration;

/** Lengthens the pause between polls while they find nothing, up to its maximum after a minute. */
final class IdleBackoff {

  /** With the poll itself, a new row is still read within two seconds. */
  private static final long MAX_PAUSE_MILLIS = 1500;

  private static final long MAX_REACHED_AFTER_MILLIS = 60_000;

  private long idleMillis;

  /** Takes the pause that a poll requires, which is zero if it made progress. */
  Duration lengthen(Duration pause) {
    idleMillis = pause.isZero() ? 0 : Math.min(idleMillis, MAX_REACHED_AFTER_MILLIS);
    long millis =
        Math.max(pause.toMillis(), MAX_PAUSE_MILLIS * idleMillis / MAX_REACHED_AFTER_MILLIS);
    idleMillis += millis;
    return Duration.ofMillis(millis);
  }
}
