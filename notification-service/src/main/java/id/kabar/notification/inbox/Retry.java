package id.kabar.notification.inbox;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The email stays in the inbox.
 *
 * @param attempt null if nothing was tried
 * @param failures attempts that count toward the retry limit; {@code email.failures()} spends none
 * @param delay until the next attempt
 * @param configuredSender whether this result changes all later attempts to the configured sender
 */
public record Retry(
    ClaimedEmail email,
    @Nullable FailedAttempt attempt,
    int failures,
    Duration delay,
    boolean configuredSender)
    implements Result {

  public Retry(ClaimedEmail email, @Nullable FailedAttempt attempt, int failures, Duration delay) {
    this(email, attempt, failures, delay, false);
  }

  /** Follows a definite rejection of the message's own sender, at once and spending no attempt. */
  public static Retry withConfiguredSender(ClaimedEmail email, FailedAttempt attempt) {
    return new Retry(email, attempt, email.failures(), Duration.ZERO, true);
  }

  /** Releases the claim and leaves the email as it was. */
  public static Retry notTried(ClaimedEmail email, Duration delay) {
    return new Retry(email, null, email.failures(), delay);
  }
}
