package id.kabar.notification.sending.failure;

import id.kabar.notification.provider.EmailNotSent;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;

/**
 * Reports calls to Resilience4j's circuit breaker, so that an outage opens it and one failing email
 * cannot. With the settings in application.yaml, it opens when half of the last 10 to 20 reported
 * calls have failed.
 *
 * <p>Once it is open, the verdict is {@link Scope#ALL_EMAILS}. {@code SendingState} then suspends
 * all instances, one email probes after each of the {@link Pauses}, and an accepted probe closes
 * the breaker. {@link FailureDetector}'s lock guards this class.
 *
 * <p>That class judges rejections and limits itself. {@link RetryPolicy} decides what becomes of
 * each email, such as 26 hours of retries after a shared refusal.
 */
final class ProviderBreaker {

  private final CircuitBreaker breaker;
  private final Witnesses sinceLastSuccess = new Witnesses();

  /** Recipients that got server errors before another recipient's email was accepted. */
  private final SequencedSet<Integer> failingRecipients = new LinkedHashSet<>();

  ProviderBreaker(CircuitBreaker breaker) {
    this.breaker = breaker;
  }

  /** Takes a server error, a timeout or a failed connection. No rejection or limit gets here. */
  Scope onError(Evidence failed) {
    Call call = failed.call();
    if (suggestsOutage(failed) || failed.diagnosis().concernsConnection()) {
      breaker.onError(
          nanosOf(call), TimeUnit.NANOSECONDS, new EmailNotSent(failed.diagnosis().report()));
    }
    return isOpen() || call.probe() ? Scope.ALL_EMAILS : Scope.BY_FAILURE_KIND;
  }

  /** An email's first error counts. Its later ones count only while several recipients fail. */
  private boolean suggestsOutage(Evidence failed) {
    if (failed.isIsolated() || failingRecipients.contains(failed.call().recipient())) {
      return false;
    }
    return sinceLastSuccess.addAndCheck(failed.call()) || !failed.failedBefore();
  }

  void onSuccess(Call call) {
    breaker.onSuccess(nanosOf(call), TimeUnit.NANOSECONDS);
    if (call.shopCopy()) {
      return;
    }
    failingRecipients.addAll(sinceLastSuccess.recipients());
    failingRecipients.remove(call.recipient());
    sinceLastSuccess.clear();
    while (failingRecipients.size() > FailureDetector.MAX_TRACKED) {
      failingRecipients.removeFirst();
    }
  }

  void close() {
    sinceLastSuccess.clear();
    if (isOpen()) {
      breaker.transitionToClosedState();
    }
  }

  boolean isOpen() {
    CircuitBreaker.State state = breaker.getState();
    return state == CircuitBreaker.State.OPEN || state == CircuitBreaker.State.HALF_OPEN;
  }

  private static long nanosOf(Call call) {
    return System.nanoTime() - call.startedAt();
  }
}
