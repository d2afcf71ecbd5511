package id.kabar.notification.sending.failure;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.UnknownAttempts;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Cause;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Decides whether an email is retried, when, and at what cost. Has no state and does no I/O. */
@Component
public class RetryPolicy {

  /** Greylisting expects the retry minutes later. */
  private static final Duration FIRST_DEFERRAL = Duration.ofMinutes(1);

  private static final int MAX_DOUBLINGS = 20;

  private final Duration backoff;
  private final int redeliveries;
  private final @Nullable Duration retryUnknownAfter;
  private final int maxUnknownAttempts;

  RetryPolicy(NotificationSettings settings, EmailSettings email, UnknownOutcomeSettings unknown) {
    this.backoff = settings.listener().backoff();
    this.redeliveries = settings.listener().maxRetries();
    this.retryUnknownAfter = email.retryUnknownAfter();
    this.maxUnknownAttempts = unknown.maxUnknownAttempts();
  }

  /**
   * Withholds an email if sending it could make a duplicate.
   *
   * @param claimLifetime how much longer the idempotency key must stay valid
   * @return empty if the email may be sent
   */
  public Optional<Result> withhold(
      ClaimedEmail email, SelectedProvider provider, Duration claimLifetime) {
    UnknownAttempts unknown = email.unknown();
    if (unknown == null) {
      return Optional.empty();
    }
    String earlier = Objects.requireNonNullElse(unknown.provider(), provider.identity());
    String obstacle;
    if (!earlier.equals(provider.identity())) {
      obstacle = "it cannot be repeated safely through " + provider.identity();
    } else if (unknown.keyValid()) {
      return Optional.empty();
    } else if (retryUnknownAfter != null && unknown.count() == 1) {
      // Not for a count of zero: after a restore, most of those emails have been sent.
      Duration left = retryUnknownAfter.minus(unknown.ago());
      return left.isPositive() ? Optional.of(notTried(email, left)) : Optional.empty();
    } else {
      obstacle =
          provider.supportsIdempotencyKeys()
              ? "its idempotency key has expired"
              : "that provider does not support idempotency keys";
    }
    String when =
        unknown.count() == 0
            ? "A database restart or restore may have lost the record of this email. It may have been accepted (provider: "
                + earlier
                + ") at any time since "
                + unknown.since()
            : "An attempt (provider: "
                + earlier
                + ") at "
                + unknown.since()
                + " may have been accepted";
    String detail = when + "; " + obstacle;
    String name = SelectedProvider.nameOf(earlier);
    return Optional.of(
        new Failed(email, new FailedAttempt(Cause.OUTCOME_UNKNOWN, detail, name, null, true)));
  }

  /** Whether the call is retried under the same claim: the provider certainly did not accept it. */
  public static boolean isRetriedAtOnce(Failure failure) {
    return failure.kind() == FailureKind.UNAVAILABLE
        && !failure.affectsAll()
        && failure.retryAfter().isZero();
  }

  /**
   * Decides on a failed attempt.
   *
   * @param active whether sending through the provider is still active. If it is suspended, the
   *     email is not at fault and spends no attempt.
   * @param forced whether an operator overrides pauses, so that retries would never end
   */
  public Result afterFailure(
      ClaimedEmail email,
      SelectedProvider provider,
      Failure failure,
      boolean active,
      boolean forced) {
    var attempt =
        new FailedAttempt(
            failure.cause(),
            failure.detail(),
            provider.name(),
            failure.report().status(),
            failure.mayBeAccepted());
    Result result =
        switch (failure.kind()) {
          case RECIPIENT, REJECTED, KEY_CONFLICT -> new Failed(email, attempt);
          case DEFERRED -> retry(email, attempt, true, doubled(FIRST_DEFERRAL, email.failures()));
          case BUSY -> notTried(email, backoff);
          case ACCOUNT -> retry(email, attempt, !failure.affectsAll(), backoff);
          case QUOTA ->
              failure.affectsAll()
                  ? retry(email, attempt, false, Duration.ZERO)
                  : retry(
                      email, attempt, failure.alone(), doubled(FIRST_DEFERRAL, email.failures()));
          case RATE_LIMIT ->
              failure.alone()
                  ? retry(email, attempt, true, growingBackoff(email.failures() + 1))
                  : retry(email, attempt, forced, active ? backoff : Duration.ZERO);
          case UNAVAILABLE -> retry(email, attempt, active, active ? backoff : Duration.ZERO);
          case UNKNOWN, KEY_IN_FLIGHT -> afterUnknown(email, provider, attempt, active);
        };
    return failure.affectsAll() ? result : notBefore(failure.retryAfter(), result);
  }

  /** A Retry-After that pauses no other email still applies to this one. */
  private static Result notBefore(Duration retryAfter, Result result) {
    if (!(result instanceof Retry retry)) {
      return result;
    }
    Duration pause = Pauses.capped(retryAfter);
    return new Retry(
        retry.email(), retry.attempt(), retry.failures(), Durations.max(retry.delay(), pause));
  }

  /** Decides on an error in Kabar or in a provider's adapter. */
  public Result afterError(
      ClaimedEmail email, SelectedProvider provider, String detail, boolean mayBeSent) {
    var attempt = new FailedAttempt(Cause.UNEXPECTED, detail, provider.name(), null, mayBeSent);
    return mayBeSent
        ? afterUnknown(email, provider, attempt, true)
        : retry(email, attempt, true, backoff);
  }

  private Result afterUnknown(
      ClaimedEmail email, SelectedProvider provider, FailedAttempt attempt, boolean spendsAttempt) {
    int earlier = email.unknown() == null ? 0 : email.unknown().count();
    if (provider.supportsIdempotencyKeys()) {
      if (earlier + 1 < maxUnknownAttempts) {
        return retry(email, attempt, spendsAttempt, growingBackoff(earlier));
      }
    } else if (retryUnknownAfter != null && email.unknown() == null) {
      return retry(email, attempt, false, retryUnknownAfter);
    }
    String detail = attempt.detail() + "; it may have been accepted";
    return new Failed(
        email,
        new FailedAttempt(
            Cause.OUTCOME_UNKNOWN, detail, provider.name(), attempt.providerStatus(), true));
  }

  private Result retry(
      ClaimedEmail email, FailedAttempt attempt, boolean spendsAttempt, Duration delay) {
    if (!spendsAttempt) {
      return new Retry(email, attempt, email.failures(), delay);
    }
    return email.failures() >= redeliveries
        ? new Failed(email, attempt)
        : new Retry(email, attempt, email.failures() + 1, delay);
  }

  /** Releases the claim and leaves the email as it was. */
  public static Retry notTried(ClaimedEmail email, Duration delay) {
    return new Retry(email, null, email.failures(), delay);
  }

  /** An upper bound of every delay that this policy returns. */
  public Duration maxDelay() {
    return Durations.max(doubled(FIRST_DEFERRAL, redeliveries), Pauses.MAX)
        .plus(backoff)
        .plus(Objects.requireNonNullElse(retryUnknownAfter, Duration.ZERO));
  }

  private Duration growingBackoff(int doublings) {
    return Pauses.capped(doubled(backoff, doublings));
  }

  private static Duration doubled(Duration first, int times) {
    return first.multipliedBy(1L << Math.clamp(times, 0, MAX_DOUBLINGS));
  }
}
