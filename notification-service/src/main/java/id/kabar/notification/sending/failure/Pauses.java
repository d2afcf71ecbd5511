package id.kabar.notification.sending.failure;

import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.provider.FailureKind;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** How long a provider is not called after a failure that affects all emails. */
public final class Pauses {

  static final Duration MAX = Duration.ofMinutes(5);

  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final Duration AFTER_FIRST_LOGIN = Duration.ofMinutes(1);
  private static final double JITTER = 0.25;

  private final Duration probeInterval;
  private final RandomGenerator random;

  public Pauses(CircuitBreaker breaker, RandomGenerator random) {
    this.probeInterval =
        Duration.ofMillis(
            breaker.getCircuitBreakerConfig().getWaitIntervalFunctionInOpenState().apply(1));
    this.random = random;
  }

  /**
   * Returns the pause after a failure.
   *
   * @param failingFor time since the provider first failed; null if this is that failure
   */
  public Duration after(Failure failure, @Nullable Duration failingFor) {
    Duration pause =
        failure.retryAfter().isPositive() ? failure.retryAfter() : byKind(failure, failingFor);
    return capped(pause);
  }

  /**
   * As {@link #after}, for a provider that untried emails probe in the meantime. Resubmitting spam
   * endangers the account, so the pause after rejected content doubles.
   */
  public Duration untilTimedProbe(Failure failure, @Nullable Duration failingFor) {
    Duration pause = after(failure, failingFor);
    boolean content =
        failure.kind() == FailureKind.ACCOUNT
            && failure.isInDoubt()
            && failure.diagnosis().rejectsContent();
    // Otherwise a stream of rejected new emails would postpone every timed probe.
    boolean newEmail = failure.mark() instanceof RefusalMark.First;
    return content && !newEmail && failingFor != null
        ? capped(Durations.max(pause, failingFor))
        : pause;
  }

  /** No pause is longer than five minutes, whatever the provider requests. */
  public static Duration capped(Duration pause) {
    return Durations.min(pause, MAX);
  }

  private Duration byKind(Failure failure, @Nullable Duration failingFor) {
    if (failure.kind() == FailureKind.ACCOUNT && failure.report().rejectsLogin()) {
      // fail2ban bans a client after five failed logins in ten minutes.
      return failingFor == null || failingFor.compareTo(AFTER_FIRST_LOGIN) < 0
          ? AFTER_FIRST_LOGIN
          : MAX;
    }
    // A first failure may still be this email's alone: let another email find out soon.
    boolean doubtful = failingFor == null && !failure.diagnosis().concernsConnection();
    return switch (failure.kind()) {
      case ACCOUNT -> doubtful ? SHORT : probeInterval;
      case QUOTA -> jittered(doubtful ? SHORT : probeInterval.multipliedBy(3));
      case RATE_LIMIT ->
          jittered(
              failingFor == null
                  ? SHORT
                  : Durations.min(Durations.max(failingFor, SHORT), probeInterval));
      // Each such probe leaves an email with an unknown outcome, so they become rarer.
      case UNKNOWN ->
          failingFor == null
              ? probeInterval
              : Durations.min(
                  Durations.max(failingFor.dividedBy(4), probeInterval),
                  probeInterval.multipliedBy(12));
      default -> probeInterval;
    };
  }

  private Duration jittered(Duration pause) {
    return Duration.ofMillis(
        Math.round(pause.toMillis() * random.nextDouble(1 - JITTER, 1 + JITTER)));
  }
}
