package id.kabar.notification.reconciliation;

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
  private final ReconciliationSettings settings;

  OverdueEvents(JdbcClient jdbc, ExpectedEvents expected, ReconciliationSettings settings) {
    this.jdbc = jdbc;
    this.expected = expected;
    this.settings = settings;
  }

  /** The events that were lost and are not yet recovered. */
  public long missing() {
    return expected.balance(null, null).missing();
  }

  /** The events that have been in the outbox for longer than this; empty without reconciliation. */
  public OptionalLong unpublishedFor(Duration time) {
    if (!settings.enabled()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        jdbc.sql(UNPUBLISHED).param("time", time.toString()).query(Long.class).single());
  }
}
