package id.kabar.notification.sending.state;

import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.sending.failure.Call;
import id.kabar.notification.sending.failure.Diagnosis;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.failure.FailureDetector;
import id.kabar.notification.sending.failure.Pauses;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The fallback provider's state, which each instance keeps in memory with a breaker of its own. */
final class FallbackState extends ProviderState {

  private static final Logger log = LoggerFactory.getLogger(FallbackState.class);

  private record Suspension(Failure cause, Instant since, Instant until) {}

  private final FailureDetector detector;
  private final Pauses pauses;
  private final Clock clock;
  private volatile @Nullable Suspension suspension;

  FallbackState(CircuitBreaker breaker, Clock clock) {
    this.detector = new FailureDetector(breaker);
    this.pauses = new Pauses(breaker, new Random());
    this.clock = clock;
  }

  /** After a pause the ramp allows one call, which serves as the probe. */
  @Override
  public boolean isActive() {
    Suspension current = suspension;
    return current == null || clock.instant().isAfter(current.until());
  }

  /** Why it was suspended; null once it has accepted an email. */
  @Nullable String lastFailure() {
    Suspension current = suspension;
    return current == null ? null : current.cause().detail();
  }

  @Override
  public synchronized void onSuccess(Call call) {
    detector.onSuccess(call);
    if (!isActive()) {
      return; // the call started before the suspension
    }
    rampUp();
    if (suspension != null) {
      suspension = null;
      detector.onRecovery();
      log.info("The fallback provider has recovered");
    }
  }

  @Override
  public synchronized Failure onFailure(Call call, Diagnosis diagnosis, RefusalMark mark) {
    Failure failure = detector.onFailure(call, diagnosis, mark, /* suspendedForIt= */ false);
    if (failure.affectsAll()) {
      Suspension before = suspension;
      Instant now = clock.instant();
      Duration pause =
          pauses.after(failure, before == null ? null : Duration.between(before.since(), now));
      suspension = new Suspension(failure, before == null ? now : before.since(), now.plus(pause));
      restartRamp();
      if (before == null) {
        log.warn(
            "The fallback provider is suspended{}: {}",
            detector.isBreakerTripped() ? " by its circuit breaker" : "",
            failure.detail());
      }
    }
    return failure;
  }
}
