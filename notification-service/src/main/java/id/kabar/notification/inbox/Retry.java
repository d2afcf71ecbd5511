package id.kabar.notification.inbox;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The email stays in the inbox.
 *
 * @param attempt null if nothing was tried
 * @param failures attempts that count toward the retry limit; {@code email.failures()} spends none
 * @param delay until the next attempt
 */
public record Retry(
    ClaimedEmail email, @Nullable FailedAttempt attempt, int failures, Duration delay)
    implements Result {

  /** Releases the claim and leaves the email as it was. */
  public static Retry notTried(ClaimedEmail email, Duration delay) {
    return new Retry(email, null, email.failures(), delay);
  }
}
