package id.kabar.notification.sending.failure;

import static id.kabar.notification.sending.failure.RetryPolicy.Cost.FREE;
import static id.kabar.notification.sending.failure.RetryPolicy.Cost.ONE_ATTEMPT;

import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.Visibility;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.Meaning;
import id.kabar.notification.provider.Reply;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Decides whether an email is retried, when, and at what cost. If the provider may have accepted
 * it, {@link RepeatPolicy} decides whether.
 */
@Component
public class RetryPolicy {

  /** Greylisting expects the retry minutes later. */
  private static final Duration FIRST_DEFERRAL = Duration.ofMinutes(1);

  /** By default, a secret email expires within this time. */
  private static final Duration URGENT_PERIOD = Duration.ofHours(1);

  private static final int MAX_DOUBLINGS = 20;

  /** The state of sending through the provider, after the failure has taken effect. */
  public enum Sending {
    ACTIVE,
    SUSPENDED,
    /** An operator overrides pauses. */
    FORCED,
    /** The same, but the provider is suspended regardless, as after a rejection of the account. */
    FORCED_BUT_SUSPENDED;

    public static Sending of(boolean active, boolean forced) {
      if (forced) {
        return active ? FORCED : FORCED_BUT_SUSPENDED;
      }
      return active ? ACTIVE : SUSPENDED;
    }

    /** During a suspension, the email is not at fault. */
    private Cost costOfOutage() {
      return isSuspended() ? FREE : ONE_ATTEMPT;
    }

    /** If an operator overrides pauses, free retries would never end. */
    private Cost costOfRateLimit() {
      return this == FORCED || this == FORCED_BUT_SUSPENDED ? ONE_ATTEMPT : FREE;
    }

    private boolean isSuspended() {
      return this == SUSPENDED || this == FORCED_BUT_SUSPENDED;
    }
  }

  /** Whether a retry counts toward the email's limit of attempts. */
  enum Cost {
    FREE,
    ONE_ATTEMPT
  }

  private final Duration backoff;
  private final int maxRetries;
  private final RepeatPolicy repeats;

  RetryPolicy(NotificationSettings settings, RepeatPolicy repeats) {
    this.backoff = settings.listener().backoff();
    this.maxRetries = settings.listener().maxRetries();
    this.repeats = repeats;
  }

  /** Whether the call is retried under the same claim: the provider certainly did not accept it. */
  public static boolean isRetriedAtOnce(Failure failure) {
    return failure.kind() == FailureKind.UNAVAILABLE
        && !failure.affectsAll()
        && failure.retryAfter().isZero();
  }

  /** Decides on a failed attempt. */
  public Result afterFailure(
      ClaimedEmail email, SelectedProvider provider, Failure failure, Sending sending) {
    if (failure.mark() instanceof RefusalMark.Shared shared && !failure.affectsAll()) {
      return afterSharedRefusal(email, provider, failure, shared.age());
    }
    var attempt =
        new FailedAttempt(
            failure.cause(),
            failure.detail(),
            provider.name(),
            failure.report().status(),
            failure.mayBeAccepted());
    Duration deferral = doubled(FIRST_DEFERRAL, email.failures());
    Duration pause = sending.isSuspended() ? Duration.ZERO : backoff; // a suspension is the pause
    Result result =
        switch (failure.kind()) {
          case RECIPIENT, REJECTED, KEY_CONFLICT -> new Failed(email, attempt);
          case DEFERRED -> defer(email, attempt, deferral);
          case BUSY -> Retry.notTried(email, backoff);
          case ACCOUNT ->
              failure.isTemporaryAccountFailure()
                  ? defer(email, attempt, deferral)
                  : retry(email, attempt, failure.affectsAll() ? FREE : ONE_ATTEMPT, backoff);
          case QUOTA ->
              switch (failure.scope()) {
                case ALL_EMAILS -> retry(email, attempt, FREE, Duration.ZERO);
                case SPENDS_ATTEMPTS -> defer(email, attempt, deferral);
                case BY_FAILURE_KIND -> retry(email, attempt, FREE, deferral);
              };
          case RATE_LIMIT ->
              failure.scope() == Scope.SPENDS_ATTEMPTS
                  ? retry(email, attempt, ONE_ATTEMPT, growingBackoff(email.failures() + 1))
                  : retry(email, attempt, sending.costOfRateLimit(), pause);
          case UNAVAILABLE -> retry(email, attempt, sending.costOfOutage(), pause);
          case UNKNOWN, KEY_IN_FLIGHT ->
              afterUnknown(email, provider, attempt, sending.costOfOutage());
        };
    return failure.affectsAll() ? result : notBefore(failure.retryAfter(), result);
  }

  /**
   * Retries for 26 hours, and spends no attempt. The pauses differ between emails, because a burst
   * would hit a rolling limit again.
   */
  private static Result afterSharedRefusal(
      ClaimedEmail email, SelectedProvider provider, Failure failure, Duration sharedFor) {
    String detail = failure.report().masked();
    if (failure.diagnosis().storedReply().blames(Meaning.Blame.RECIPIENT)) {
      detail += "; " + Reply.COMMON;
    }
    var attempt =
        new FailedAttempt(
            Cause.REJECTED, detail, provider.name(), failure.report().status(), false);
    if (sharedFor.compareTo(FailedCalls.RETRY_PERIOD) >= 0) {
      return new Failed(email, attempt);
    }
    if (isUrgent(email, failure.diagnosis(), sharedFor)) {
      return new Retry(email, attempt, email.failures(), FIRST_DEFERRAL);
    }
    int percent = 100 - Math.floorMod(email.eventId().hashCode(), 25);
    Duration pause =
        Durations.min(sharedFor.dividedBy(2), FailedCalls.MAX_PAUSE)
            .multipliedBy(percent)
            .dividedBy(100);
    return new Retry(email, attempt, email.failures(), Durations.max(pause, FIRST_DEFERRAL));
  }

  /**
   * A rolling limit accepts whichever email comes next, so with growing pauses a secret would
   * expire behind a backlog. A vaguer reply may mean wrong addresses, whose frequent retries would
   * endanger the account.
   */
  private static boolean isUrgent(ClaimedEmail email, Diagnosis diagnosis, Duration sharedFor) {
    return sharedFor.compareTo(URGENT_PERIOD) < 0
        && !diagnosis.rejectsContent()
        && diagnosis.reply().names(Meaning.LIMIT)
        && StoredEvent.of(email.envelope().data()).visibility() == Visibility.SECRET;
  }

  /**
   * Decides after the rejection of a message's own sender. The request must not change if an
   * earlier attempt may have been accepted.
   */
  public Result afterSenderRejected(
      ClaimedEmail email, SelectedProvider provider, Failure failure, SenderForm next) {
    var attempt =
        new FailedAttempt(
            Cause.REJECTED, failure.detail(), provider.name(), failure.report().status(), false);
    return email.unknown() == null
        ? Retry.withSender(email, attempt, next)
        : retry(email, attempt, ONE_ATTEMPT, backoff);
  }

  /** A Retry-After that pauses no other email still applies to this one. */
  private static Result notBefore(Duration retryAfter, Result result) {
    if (!(result instanceof Retry retry)) {
      return result;
    }
    Duration delay = Durations.max(retry.delay(), Pauses.capped(retryAfter));
    return new Retry(
        retry.email(), retry.attempt(), retry.failures(), delay, null, retry.ownDeferral());
  }

  /** Decides on an error in Kabar or in a provider's adapter. */
  public Result afterError(
      ClaimedEmail email,
      SelectedProvider provider,
      @Nullable FailureReason reason,
      String detail,
      boolean mayBeSent) {
    var attempt =
        new FailedAttempt(Cause.UNEXPECTED, detail, provider.name(), null, mayBeSent, reason);
    return mayBeSent
        ? afterUnknown(email, provider, attempt, ONE_ATTEMPT)
        : retry(email, attempt, ONE_ATTEMPT, backoff);
  }

  private Result afterUnknown(
      ClaimedEmail email, SelectedProvider provider, FailedAttempt attempt, Cost cost) {
    return switch (repeats.afterUnknownOutcome(email, provider)) {
      case UNDER_KEY ->
          retry(email, attempt, cost, growingBackoff(RepeatPolicy.unknownAttempts(email)));
      case ONCE_WITHOUT_KEY -> retry(email, attempt, FREE, repeats.delayWithoutKey());
      case NEVER -> {
        String detail = attempt.detail() + "; it may have been accepted";
        yield new Failed(
            email,
            new FailedAttempt(
                Cause.OUTCOME_UNKNOWN, detail, provider.name(), attempt.providerStatus(), true));
      }
    };
  }

  private Result defer(ClaimedEmail email, FailedAttempt attempt, Duration delay) {
    Result result = retry(email, attempt, ONE_ATTEMPT, delay);
    return result instanceof Retry retry
        ? new Retry(email, attempt, retry.failures(), delay, null, /* ownDeferral= */ true)
        : result;
  }

  private Result retry(ClaimedEmail email, FailedAttempt attempt, Cost cost, Duration delay) {
    if (cost == FREE) {
      return new Retry(email, attempt, email.failures(), delay);
    }
    return email.failures() >= maxRetries
        ? new Failed(email, attempt)
        : new Retry(email, attempt, email.failures() + 1, delay);
  }

  /** An upper bound of every delay that this policy returns, except after a shared refusal. */
  public Duration maxDelay() {
    return Durations.max(doubled(FIRST_DEFERRAL, maxRetries), Pauses.MAX)
        .plus(backoff)
        .plus(repeats.delayWithoutKey());
  }

  private Duration growingBackoff(int doublings) {
    return Pauses.capped(doubled(backoff, doublings));
  }

  private static Duration doubled(Duration first, int times) {
    return first.multipliedBy(1L << Math.clamp(times, 0, MAX_DOUBLINGS));
  }
}
