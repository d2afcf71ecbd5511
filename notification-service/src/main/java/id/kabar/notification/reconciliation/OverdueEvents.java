package id.kabar.notification.reconciliation;

import id.kabar.notification.reconciliation.ReconciliationReports.Status;
import id.kabar.notification.settings.ReconciliationSettings;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.util.OptionalLong;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Counts the events that have not arrived, as of the latest comparison with the event feed. */
@Component
public class OverdueEvents {

  private static final String UNPUBLISHED =
      SqlFile.read(OverdueEvents.class, "count-unpublished.sql");

  private final JdbcClient jdbc;
  private final ExpectedEvents expected;
  private final ReconciliationReports reports;
  private final ReconciliationSettings settings;

  OverdueEvents(
      JdbcClient jdbc,
      ExpectedEvents expected,
      ReconciliationReports reports,
      ReconciliationSettings settings) {
    this.jdbc = jdbc;
    this.expected = expected;
    this.reports = reports;
    this.settings = settings;
  }

  /** Whether the latest comparison failed or is too old. All instances agree on it. */
  public boolean reconciliationFails() {
    Status status = reports.status();
    return settings.enabled() && (status.problem() != null || status.stale());
  }

  /** The events that were lost and are not yet recovered. */
  public long missing() {
    return expected.balance(null, null).missing();
  }

  /**
   * The events that have been in the outbox for longer than this. Empty while the feed is not read,
   * because published events then still appear unpublished.
   */
  public OptionalLong unpublishedFor(Duration time) {
    if (!settings.enabled() || !isFeedRead()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        jdbc.sql(UNPUBLISHED).param("time", time.toString()).query(Long.class).single());
  }

  private boolean isFeedRead() {
    Status status = reports.status();
    return status.problem() == null ? !status.stale() : status.failedAfterFeed();
  }
}
