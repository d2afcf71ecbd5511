package id.kabar.notification.sending.failure;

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
}
