package id.kabar.notification.restore;

import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the events that a restored ledger may have lost. Kafka is their only record if
 * order-service's database has lost them too.
 */
@Component
public class UnrecordedEvents {

  /** For late commits, and for the clocks of the databases and the relays. */
  private static final Duration MARGIN = Duration.ofHours(1);

  private static final String ALL_RECEIVED_UNTIL =
      SqlFile.read(UnrecordedEvents.class, "all-received-until.sql");

  private final JdbcClient jdbc;
  private final PublishedEmails published;
  private final PossiblySentEmails possiblySent;
  private final LostEvents lost;

  UnrecordedEvents(
      JdbcClient jdbc,
      PublishedEmails published,
      PossiblySentEmails possiblySent,
      LostEvents lost) {
    this.jdbc = jdbc;
    this.published = published;
    this.possiblySent = possiblySent;
    this.lost = lost;
  }

  /** Must complete before claims are permitted again. Safe to repeat. */
  void collect(Checkpoint restored) {
    published.readFrom(
        intactUntil(restored).minus(MARGIN),
        emails -> {
          possiblySent.remember(emails);
          lost.expect(emails);
        });
  }

  /** Reads the latest events of versions up to 0.3.0 once. Safe to repeat. */
  public void collectOlderReports() {
    jdbc.sql("select older_reports_from from reconciliation")
        .query(OffsetDateTime.class)
        .optional()
        .ifPresent(
            from -> {
              published.readFrom(from.toInstant(), possiblySent::rememberReports);
              jdbc.sql("update reconciliation set older_reports_from = null").update();
            });
  }

  private Instant intactUntil(Checkpoint restored) {
    Instant received =
        jdbc.sql(ALL_RECEIVED_UNTIL).query(OffsetDateTime.class).single().toInstant();
    return received.isBefore(restored.time()) ? received : restored.time();
  }
}
