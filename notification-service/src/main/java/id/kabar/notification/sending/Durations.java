package id.kabar.notification.sending;

import java.time.Duration;

/** Operations that {@link Duration} lacks. */
final class Durations {

  private Durations() {}

  static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  static Duration max(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  /** The time that has passed since a value of {@link System#nanoTime()}. */
  static Duration since(long nanoTime) {
    return Duration.ofNanos(System.nanoTime() - nanoTime);
  }
}
