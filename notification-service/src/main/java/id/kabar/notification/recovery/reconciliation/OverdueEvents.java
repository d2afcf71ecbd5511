package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.recovery.reconciliation.ReconciliationReports.Status;
import id.kabar.notification.settings.ReconciliationSettings;
import id.kabar.notification.store.Overdue;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Counts the events that have not arrived, as of the latest comparison with the event feed. */
@Component
public class OverdueEvents {

  private static final String OVERDUE = SqlFile.read(OverdueEvents.class, "overdue-events.sql");

  /** Outlasts a broker's restart or the election of a leader. */
  private static final Duration TOLERATED_TASK_FAILURE = Duration.ofSeconds(30);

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

  /** False if reconciliation is off, so that no event is known before it arrives. */
  public boolean areTracked() {
    return settings.enabled();
  }

  /**
   * Present if the latest comparison failed or is too old, or a task of this instance keeps
   * failing. In an idle shop, only such a task notices that Kafka is unavailable.
   */
  public Optional<String> reconciliationFailure() {
    return settings.enabled()
        ? Optional.ofNullable(reports.failure(reports.status(), TOLERATED_TASK_FAILURE))
        : Optional.empty();
  }

  /** The events that were lost and are not yet recovered. */
  public long missing() {
    return expected.balance(null, null).missing();
  }

  /**
   * The events that have been in the outbox for longer than this. Empty while the feed is not read,
   * because published events then still appear unpublished.
   */
  public Optional<Overdue> unpublishedFor(Duration time) {
    return overdue(EventStatus.UNPUBLISHED, time);
  }

  /** The same for the events that have been in Kafka for longer than this. */
  public Optional<Overdue> unreadFor(Duration time) {
    return overdue(EventStatus.UNREAD, time);
  }

  private Optional<Overdue> overdue(EventStatus status, Duration time) {
    if (!settings.enabled() || !isFeedRead()) {
      return Optional.empty();
    }
    return jdbc.sql(OVERDUE)
        .param("status", status.name())
        .param("time", time.toString())
        .query(Overdue.class)
        .optional();
  }

  private boolean isFeedRead() {
    Status status = reports.status();
    return status.problem() == null ? !status.stale() : status.failedAfterFeed();
  }
}
