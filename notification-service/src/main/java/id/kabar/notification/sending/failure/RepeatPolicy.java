package id.kabar.notification.sending.failure;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.UnknownAttempts;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Decides when an email may be repeated although a provider may have accepted it: through the same
 * provider only, and either under its idempotency key or, if the shop has set {@code
 * email.retry-unknown-after}, once without one. Otherwise an operator decides.
 */
@Component
public class RepeatPolicy {

  /** How an email is repeated after a call with an unknown outcome. */
  enum Repeat {
    UNDER_KEY,
    ONCE_WITHOUT_KEY,
    NEVER
  }

  private final @Nullable Duration retryUnknownAfter;
  private final int maxUnknownAttempts;

  RepeatPolicy(EmailSettings email, UnknownOutcomeSettings unknown) {
    this.retryUnknownAfter = email.retryUnknownAfter();
    this.maxUnknownAttempts = unknown.maxUnknownAttempts();
  }

  /**
   * Decides before a call. Every email passes here, also after a crash, a restore or a replay.
   *
   * @return empty if the email may be sent; otherwise the result that takes the place of the call
   */
  public Optional<Result> withhold(ClaimedEmail email, SelectedProvider provider) {
    UnknownAttempts unknown = email.unknown();
    if (unknown == null) {
      return Optional.empty();
    }
    String earlier = Objects.requireNonNullElse(unknown.provider(), provider.identity());
    if (!earlier.equals(provider.identity())) {
      String obstacle = "it cannot be repeated safely through " + provider.identity();
      return Optional.of(deadLetter(email, unknown, earlier, obstacle));
    }
    if (unknown.keyValid()) {
      return Optional.empty();
    }
    // A count of zero means that a restore has set the mark, and most such emails have been sent.
    if (retryUnknownAfter != null && unknown.count() == 1) {
      Duration left = retryUnknownAfter.minus(unknown.ago());
      return left.isPositive() ? Optional.of(Retry.notTried(email, left)) : Optional.empty();
    }
    String obstacle =
        provider.supportsIdempotencyKeys()
            ? "its idempotency key has expired"
            : "that provider does not support idempotency keys";
    return Optional.of(deadLetter(email, unknown, earlier, obstacle));
  }

  /** Decides after a call that has just ended with an unknown outcome. */
  Repeat afterUnknownOutcome(ClaimedEmail email, SelectedProvider provider) {
    if (provider.supportsIdempotencyKeys()) {
      return unknownAttempts(email) + 1 < maxUnknownAttempts ? Repeat.UNDER_KEY : Repeat.NEVER;
    }
    return retryUnknownAfter != null && email.unknown() == null
        ? Repeat.ONCE_WITHOUT_KEY
        : Repeat.NEVER;
  }

  /** The delay of {@link Repeat#ONCE_WITHOUT_KEY}; zero if that is not allowed. */
  Duration delayWithoutKey() {
    return Objects.requireNonNullElse(retryUnknownAfter, Duration.ZERO);
  }

  /** The number of unknown outcomes before this claim. */
  static int unknownAttempts(ClaimedEmail email) {
    return email.unknown() == null ? 0 : email.unknown().count();
  }

  private static Failed deadLetter(
      ClaimedEmail email, UnknownAttempts unknown, String provider, String obstacle) {
    String when =
        unknown.count() == 0
            ? "A database restart or restore may have lost the record of this email. It may have been accepted (provider: "
                + provider
                + ") at any time since "
                + unknown.since()
            : "An attempt (provider: "
                + provider
                + ") at "
                + unknown.since()
                + " may have been accepted";
    // This attempt makes no call. It names a provider only in place of a call whose record is lost.
    String name = unknown.count() == 0 ? SelectedProvider.nameOf(provider) : null;
    return new Failed(
        email,
        new FailedAttempt(
            Cause.OUTCOME_UNKNOWN,
            when + "; " + obstacle,
            name,
            null,
            true,
            unknown.count() == 0 ? FailureReason.RECORD_LOST : null));
  }
}
