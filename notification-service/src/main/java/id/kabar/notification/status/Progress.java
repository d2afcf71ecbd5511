package id.kabar.notification.status;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How far an email has come.
 *
 * @param delay null unless it is sent automatically
 * @param detail what an operator, the provider or order-service has stated about the delay
 */
public record Progress(
    EmailState state,
    Instant at,
    @Nullable Delay delay,
    @Nullable String detail,
    @Nullable Instant until) {

  Progress(EmailState state, Instant at) {
    this(state, at, null, null, null);
  }

  static Progress waiting(Instant since, Delay delay) {
    return waiting(since, delay, null, null);
  }

  static Progress waiting(
      Instant since, Delay delay, @Nullable String detail, @Nullable Instant until) {
    return new Progress(EmailState.WAITING, since, delay, detail, until);
  }
}
