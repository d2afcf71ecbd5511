package id.kabar.notification.restore;

import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.ReportKey;
import id.kabar.notification.event.Rows;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Gives an unknown outcome to emails whose ledger records may have been lost. {@code RepeatPolicy}
 * then decides whether they are sent.
 */
@Component
public class PossiblySentEmails {

  private static final String NEXT_UNSENT =
      SqlFile.read(PossiblySentEmails.class, "next-unsent.sql");
  private static final String REMEMBER =
      SqlFile.read(PossiblySentEmails.class, "remember-events.sql");
  private static final String REMEMBER_REPORTS =
      SqlFile.read(PossiblySentEmails.class, "remember-reports.sql");
  private static final String MARK_WAITING =
      SqlFile.read(PossiblySentEmails.class, "mark-waiting.sql");
  private static final String MARK_DEAD_LETTERS =
      SqlFile.read(PossiblySentEmails.class, "mark-dead-letters.sql");
  private static final String WITHHOLD =
      SqlFile.read(PossiblySentEmails.class, "withhold-event.sql");

  private record Report(@Nullable UUID reportKey, UUID eventId) {}

  private record Occurrence(UUID eventId, Instant occurredAt) {}

  private final QueueStatements statements;
  private final QueueMetrics metrics;

  PossiblySentEmails(QueueStatements statements, QueueMetrics metrics) {
    this.statements = statements;
    this.metrics = metrics;
  }

  /**
   * Remembers when the events that Kafka holds first occurred, unless the ledger shows them as
   * sent. If order-service lost them too, the shop reports them again under the same id, but with a
   * later time.
   */
  public void remember(List<NewEmail> published) {
    rememberReports(published);
    store(
        published.stream()
            .filter(email -> email.position().copyOf() == null)
            .map(email -> new Occurrence(email.envelope().eventId(), email.occurredAt()))
            .toList());
  }

  /** Remembers the earliest time at which an email with this id can have been queued. */
  public void remember(UUID email, Instant earliest) {
    store(List.of(new Occurrence(email, earliest)));
  }

  /** Remembers what these emails report, so that none is sent again under another event id. */
  void rememberReports(List<NewEmail> published) {
    List<Report> reports =
        published.stream()
            .map(email -> new Report(ReportKey.of(email.envelope()), email.envelope().eventId()))
            .toList();
    metrics.deadLettered(
        Cause.OUTCOME_UNKNOWN, count(REMEMBER_REPORTS, Map.of("reports", Rows.of(reports))));
  }

  private void store(List<Occurrence> occurrences) {
    statements.update(REMEMBER, Map.of("events", Rows.of(occurrences)));
  }

  /**
   * Marks recovered emails whose events precede the last database restart. Call it in the
   * transaction that enqueues them.
   */
  public void markRecovered(List<NewEmail> emails) {
    UUID[] ids = emails.stream().map(email -> email.envelope().eventId()).toArray(UUID[]::new);
    count(
        MARK_WAITING,
        Map.of("events", ids, "intactUntil", Instant.EPOCH.toString(), "recovered", true));
  }

  /** Opens an OUTCOME_UNKNOWN dead letter for an event that must not be sent automatically. */
  public void deadLetter(Envelope event, Headers headers, Instant occurredAt, String detail) {
    int opened =
        count(
            WITHHOLD,
            Map.of(
                "event",
                event.eventId(),
                "order",
                event.orderId(),
                "type",
                event.type(),
                "payload",
                event.data(),
                "headers",
                DeadLetterHeaders.original(headers),
                "occurredAt",
                occurredAt.toString(),
                "detail",
                detail));
    metrics.deadLettered(Cause.OUTCOME_UNKNOWN, opened);
  }

  /** Marks waiting emails and dead letters, in batches that stay within the statement timeout. */
  int markAllUnsent(Instant intactUntil) {
    int marked = 0;
    for (List<UUID> ids = unsentAfter(new UUID(0, 0));
        !ids.isEmpty();
        ids = unsentAfter(ids.getLast())) {
      Map<String, Object> parameters =
          Map.of(
              "events",
              ids.toArray(UUID[]::new),
              "intactUntil",
              intactUntil.toString(),
              "recovered",
              false);
      marked += count(MARK_WAITING, parameters) + statements.update(MARK_DEAD_LETTERS, parameters);
    }
    return marked;
  }

  private int count(String sql, Map<String, ?> parameters) {
    return statements.query(sql, parameters, (row, _) -> row.getInt(1)).getFirst();
  }

  private List<UUID> unsentAfter(UUID event) {
    return statements.query(
        NEXT_UNSENT, Map.of("after", event), (row, _) -> row.getObject(1, UUID.class));
  }
}
