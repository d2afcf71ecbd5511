package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.recovery.reconciliation.ReconciliationReport.Ledger;
import id.kabar.notification.recovery.reconciliation.ReconciliationReport.State;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerState;
import id.kabar.notification.settings.ReconciliationSettings;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Builds the report that the API, the metrics and the diagnostic show. */
@Component
class ReconciliationReports {

  private static final int MAX_LISTED = 100;

  private static final String STATUS = SqlFile.read(ReconciliationReports.class, "status.sql");

  record Status(
      Instant coveredFrom,
      @Nullable Instant succeededAt,
      @Nullable Instant recoveredAt,
      @Nullable String problem,
      boolean failedAfterFeed,
      @Nullable Instant rewoundAt,
      boolean readsOutcomes,
      boolean stale) {}

  private final JdbcClient jdbc;
  private final ExpectedEvents expected;
  private final Gaps gaps;
  private final LedgerCheckpoints ledger;
  private final TaskFailures failures;
  private final ReconciliationSettings settings;

  ReconciliationReports(
      JdbcClient jdbc,
      ExpectedEvents expected,
      Gaps gaps,
      LedgerCheckpoints ledger,
      TaskFailures failures,
      ReconciliationSettings settings) {
    this.jdbc = jdbc;
    this.expected = expected;
    this.gaps = gaps;
    this.ledger = ledger;
    this.failures = failures;
    this.settings = settings;
  }

  ReconciliationReport of(@Nullable Instant from, @Nullable Instant to) {
    boolean verified = ledger.state() != LedgerState.UNVERIFIED; // first: a rewind changes both
    Status status = status();
    String problem = problem(status);
    return new ReconciliationReport(
        state(status, problem),
        problem,
        status.succeededAt(),
        status.recoveredAt(),
        status.coveredFrom(),
        gaps.overlapping(from, to).orElse(null),
        new Ledger(verified, status.rewoundAt()),
        expected.balance(from, to),
        expected.withStatus(EventStatus.MISSING, null, MAX_LISTED),
        null,
        null);
  }

  /** The result of the latest run of any instance. */
  Status status() {
    return jdbc.sql(STATUS).query(Status.class).single();
  }

  private @Nullable String problem(Status status) {
    if (!settings.enabled()) {
      return "Reconciliation is off, so lost events are not detected; set notification.reconciliation.enabled=true";
    }
    return failure(status, Duration.ZERO);
  }

  /** Why reconciliation fails. A task of this instance counts once it has failed for this long. */
  @Nullable String failure(Status status, Duration tolerated) {
    return failures
        .lasting(tolerated)
        .or(() -> Optional.ofNullable(status.problem()))
        .orElse(
            status.stale()
                ? "No run has completed for two minutes; check the logs of all notification-service instances"
                : null);
  }

  private State state(Status status, @Nullable String problem) {
    if (problem != null) {
      return settings.enabled() ? State.FAILING : State.DISABLED;
    }
    return status.succeededAt() == null || status.readsOutcomes() ? State.STARTING : State.OK;
  }
}
