package id.kabar.notification.sending;

import id.kabar.notification.store.DatabaseErrors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** Down while the send loop keeps failing to claim emails or to record their results. */
@Component("claimsHealthIndicator")
class SendLoopHealth implements HealthIndicator {

  private static final int TOLERATED_FAILURES = 2;

  private int failures;
  private @Nullable RuntimeException lastFailure;

  synchronized void onSuccess() {
    failures = 0;
    lastFailure = null;
  }

  synchronized void onFailure(RuntimeException failure) {
    failures++;
    lastFailure = failure;
  }

  @Override
  public synchronized Health health() {
    if (lastFailure == null || failures <= TOLERATED_FAILURES) {
      return Health.up().build();
    }
    Health.Builder health =
        Health.down()
            .withDetail("failures", failures)
            .withDetail("error", DatabaseErrors.describe(lastFailure));
    DatabaseErrors.sqlState(lastFailure).ifPresent(state -> health.withDetail("sqlState", state));
    return health.build();
  }
}
