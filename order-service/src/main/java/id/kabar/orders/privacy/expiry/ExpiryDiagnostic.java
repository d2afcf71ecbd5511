package id.kabar.orders.privacy.expiry;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.time.Duration;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Warns of personal data that should have expired, whatever has kept the job from removing it. */
@Component
record ExpiryDiagnostic(PersonalDataSettings settings, JdbcClient jdbc) implements Diagnostic {

  /** Two runs of the job. */
  private static final Duration GRACE = Duration.ofHours(2);

  @Override
  public String name() {
    return "expiry";
  }

  @Override
  public List<Finding> run() {
    Duration retention = settings.retention();
    if (retention == null) {
      return List.of();
    }
    boolean overdue =
        jdbc.sql(ExpirySql.ANY_OLDER)
            .param("age", retention.plus(GRACE).toString())
            .query(Boolean.class)
            .single();
    return List.of(
        overdue
            ? Finding.warning(
                "Some personal data is older than orders.personal-data.retention.",
                "The expiry begins a minute after the start, and waits for a recovery and for unpublished events. If neither applies and this lasts, read order-service's log.")
            : Finding.ok("No order or requested email is overdue for its expiry."));
  }
}
