package id.kabar.notification.sending.state;

import id.kabar.notification.store.DatabaseErrors;
import id.kabar.support.tasks.FailureStreak;
import java.util.List;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Down while the send loop keeps failing to claim emails or to record their results. */
@Component("claimsHealthIndicator")
@Order(0) // before reconciliation, whose failure stops no email
public class SendLoopHealth implements HealthIndicator, LoopHealth {

  private final FailureStreak<RuntimeException> loop = new FailureStreak<>(System::nanoTime);
  private final FailureStreak<RuntimeException> marks = new FailureStreak<>(System::nanoTime);

  public FailureStreak<RuntimeException> loop() {
    return loop;
  }

  /** The marks "may be sent". When one fails, the loop releases the claim and succeeds. */
  public FailureStreak<RuntimeException> marks() {
    return marks;
  }

  @Override
  public List<String> failures() {
    return loop.persistent().or(marks::persistent).stream()
        .map(failure -> "Failed to claim or record emails: " + DatabaseErrors.explain(failure))
        .toList();
  }

  @Override
  public Health health() {
    RuntimeException failure = loop.persistent().orElse(null);
    if (failure == null) {
      return Health.up().build();
    }
    Health.Builder health =
        Health.down()
            .withDetail("failures", loop.count())
            .withDetail("error", DatabaseErrors.describe(failure));
    DatabaseErrors.sqlState(failure).ifPresent(state -> health.withDetail("sqlState", state));
    return health.build();
  }
}
