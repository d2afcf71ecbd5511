package id.kabar.notification.sending.failure;

import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.provider.FailureKind;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a failure concerns one email or all, by comparing one instance's recent calls to
 * one provider. All emails wait after the verdict {@link Scope#ALL_EMAILS}.
 */
public final class FailureDetector {

  static final int MAX_TRACKED = 10_000;

  /** An email's first and latest failure of the same kind, by {@link System#nanoTime()}. */
  private record History(FailureKind kind, long since, long latest) {}

  private final ProviderBreaker breaker;
  private final SequencedMap<UUID, History> failing = new LinkedHashMap<>();

  // Since the last success.
  private final Witnesses limited = new Witnesses();
  private final Witnesses rejected = new Witnesses();
  private @Nullable Signature rejection;

  /** When the latest successful call started. */
  private long workedAt = System.nanoTime();

  /** When a rate limit last paused all emails. */
  private long throttledAt = System.nanoTime();

  public FailureDetector(CircuitBreaker breaker) {
    this.breaker = new ProviderBreaker(breaker);
  }

  /**
   * Returns the verdict on a failed call.
   *
   * @param suspendedForIt whether sending is already suspended for the same reply
   */
  public synchronized Failure onFailure(
      Call call, Diagnosis diagnosis, RefusalMark mark, boolean suspendedForIt) {
    if (diagnosis.rejectsBrand()) {
      return Failure.ofBrandSender(diagnosis);
    }
    long now = System.nanoTime();
    History before = failing.get(call.eventId());
    History same = before != null && before.kind() == diagnosis.kind() ? before : null;
    track(call, new History(diagnosis.kind(), same == null ? now : same.since(), now));
    boolean othersSucceeded = same != null && workedAt - same.since() > 0;
    var failed =
        new Evidence(call, diagnosis, mark, suspendedForIt, before != null, othersSucceeded);

    return switch (diagnosis.kind()) {
      case UNAVAILABLE, UNKNOWN -> failed.verdict(breaker.onError(failed));
      case ACCOUNT -> failed.verdict(scopeOfAccountFailure(failed));
      case QUOTA -> failed.verdict(scopeOfQuota(failed));
      case RATE_LIMIT -> failed.verdict(scopeOfRateLimit(failed, same, now));
      case REJECTED, DEFERRED ->
          isCommon(failed)
              ? Failure.ofCommonRejection(diagnosis, mark)
              : failed.verdict(Scope.BY_FAILURE_KIND);
      case RECIPIENT, BUSY, KEY_IN_FLIGHT, KEY_CONFLICT -> failed.verdict(Scope.BY_FAILURE_KIND);
    };
  }

  private static Scope scopeOfAccountFailure(Evidence failed) {
    return failed.diagnosis().concernsConnection()
            || failed.suspendedForIt()
            || !failed.isIsolated()
        ? Scope.ALL_EMAILS
        : Scope.BY_FAILURE_KIND;
  }

  private Scope scopeOfQuota(Evidence failed) {
    if (limitsOthers(failed) || !failed.isIsolated()) {
      return Scope.ALL_EMAILS;
    }
    return failed.othersSucceeded() ? Scope.SPENDS_ATTEMPTS : Scope.BY_FAILURE_KIND;
  }

  private Scope scopeOfRateLimit(Evidence failed, @Nullable History same, long now) {
    if (!limitsOthers(failed)) {
      // Under a real limit, calls also succeed in between, but other emails fail as well.
      boolean noOtherLimitedSince = same != null && throttledAt - same.latest() <= 0;
      // HTTP defines 429 as the client's limit; a mail server may limit a single recipient.
      if (noOtherLimitedSince && (failed.othersSucceeded() || !failed.diagnosis().isHttp())) {
        return Scope.SPENDS_ATTEMPTS;
      }
      if (failed.isIsolated()) {
        return Scope.BY_FAILURE_KIND;
      }
    }
    throttledAt = now;
    return Scope.ALL_EMAILS;
  }

  /** In a backlog every email may have been limited before, so a series counts too. */
  private boolean limitsOthers(Evidence failed) {
    boolean series = !failed.call().shopCopy() && limited.addAndCheck(failed.call());
    return series || failed.diagnosis().concernsConnection();
  }

  /** Whether a rejection concerns the account, because several recipients in a row have got it. */
  private boolean isCommon(Evidence failed) {
    if (failed.mark() instanceof RefusalMark.Repeated) { // a retry only continues a suspension
      return failed.call().probe() && failed.suspendedForIt();
    }
    return !failed.isIsolated()
        && failed.diagnosis().isUnexplained()
        && (extendsSeries(failed) || failed.suspendedForIt());
  }

  /**
   * Counts in memory, because {@code failed_call} does not record the provider: there, the
   * fallback's rejections would suspend the primary provider.
   */
  private boolean extendsSeries(Evidence failed) {
    if (!failed.diagnosis().signature().equals(rejection)) {
      rejection = failed.diagnosis().signature();
      rejected.clear();
    }
    return rejected.addAndCheck(failed.call());
  }

  private void track(Call call, History history) {
    failing.putLast(call.eventId(), history);
    if (failing.size() > MAX_TRACKED) {
      failing.pollFirstEntry();
    }
  }

  public synchronized void onSuccess(Call call) {
    breaker.onSuccess(call);
    failing.remove(call.eventId());
    if (!call.shopCopy()) { // an account in a sandbox may mail only its owner
      worked(call.startedAt());
    }
  }

  /** Sending has resumed, possibly after another instance's probe. */
  public synchronized void onRecovery() {
    worked(System.nanoTime());
    breaker.close();
  }

  private void worked(long at) {
    workedAt = at - workedAt > 0 ? at : workedAt;
    rejected.clear();
    limited.clear();
  }

  /** Whether the provider was unavailable for this email and has accepted nothing since. */
  public synchronized boolean isUnavailableFor(UUID eventId) {
    History history = failing.get(eventId);
    return history != null
        && history.kind() == FailureKind.UNAVAILABLE
        && workedAt - history.since() < 0;
  }

  public boolean isBreakerTripped() {
    return breaker.isOpen();
  }
}
