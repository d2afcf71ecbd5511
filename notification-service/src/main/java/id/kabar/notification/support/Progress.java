package id.kabar.notification.support;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How far an email has come.
 *
 * @param delay null unless it is sent automatically
 * @param waitsFor in the terms of operators; null if nothing more is going to happen
 */
record Progress(
    EmailState state,
    Instant at,
    @Nullable Delay delay,
    @Nullable String waitsFor,
    @Nullable Instant until) {

  Progress(EmailState state, Instant at) {
    this(state, at, null, null, null);
  }

  static Progress waiting(Instant since, Delay delay, String waitsFor, @Nullable Instant until) {
    return new Progress(EmailState.WAITING, since, delay, waitsFor, until);
  }
}
