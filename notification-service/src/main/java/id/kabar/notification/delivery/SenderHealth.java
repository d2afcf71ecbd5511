package id.kabar.notification.delivery;

import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.stereotype.Component;

/** Down while the send loop keeps failing to claim emails or to record their results. */
@Component("claimsHealthIndicator")
class SenderHealth implements HealthIndicator {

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
        Health.down().withDetail("failures", failures).withDetail("error", describe(lastFailure));
    sqlState(lastFailure).ifPresent(state -> health.withDetail("sqlState", state));
    return health.build();
  }

  /** The root cause's first line: PostgreSQL's further lines can quote customer data. */
  static String describe(RuntimeException failure) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    String message = Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getName());
    return message.lines().findFirst().orElse("")
        + sqlState(failure).map(state -> " (SQL state " + state + ")").orElse("");
  }

  private static Optional<String> sqlState(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException sql && sql.getSQLState() != null) {
        return Optional.of(sql.getSQLState());
      }
    }
    return Optional.empty();
  }
}
