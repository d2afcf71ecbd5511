package id.kabar.notification.inbox;

import id.kabar.notification.provider.conversion.SenderForm;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The email stays in the inbox.
 *
 * @param attempt null if nothing was tried
 * @param failures attempts that count toward the retry limit; {@code email.failures()} spends none
 * @param delay until the next attempt
 * @param sender of the next attempt; null unless this result changes it
 * @param ownDeferral whether the provider has deferred only this email, which spent an attempt
 */
public record Retry(
    ClaimedEmail email,
    @Nullable FailedAttempt attempt,
    int failures,
    Duration delay,
    @Nullable SenderForm sender,
    boolean ownDeferral)
    implements Result {

  public Retry(ClaimedEmail email, @Nullable FailedAttempt attempt, int failures, Duration delay) {
    this(email, attempt, failures, delay, null, false);
  }

  @Override
  public Retry withRecipient(short hash) {
    return attempt == null
        ? this
        : new Retry(email, attempt.withRecipient(hash), failures, delay, sender, ownDeferral);
  }

  /** Follows a definite rejection of the message's own sender, at once and spending no attempt. */
  public static Retry withSender(ClaimedEmail email, FailedAttempt attempt, SenderForm next) {
    return new Retry(email, attempt, email.failures(), Duration.ZERO, next, false);
  }

  /** Releases the claim and leaves the email as it was. */
  public static Retry notTried(ClaimedEmail email, Duration delay) {
    return new Retry(email, null, email.failures(), delay);
  }
}
