package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.inbox.Results;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores delivery reports and applies each one once: it marks its email sent if that was not yet
 * known, opens a dead letter if the email will not arrive, and closes it if the email arrived after
 * all. A report never causes a resend, and one about another installation's message changes
 * nothing.
 */
@Component
class DeliveryReports {

  private static final Logger log = LoggerFactory.getLogger(DeliveryReports.class);

  private static final String INSERT = SqlFile.read(DeliveryReports.class, "add-reports.sql");
  private static final String DEAD_LETTER =
      SqlFile.read(DeliveryReports.class, "open-dead-letter.sql");
  private static final String RESOLVE_DELIVERED =
      SqlFile.read(DeliveryReports.class, "resolve-delivered.sql");
  private static final String MATCHES_BY_ID =
      SqlFile.read(DeliveryReports.class, "matches-by-id.sql");
  private static final String MATCHES_BY_AGE =
      SqlFile.read(DeliveryReports.class, "matches-by-age.sql");
  private static final String TO_COUNT =
      SqlFile.read(DeliveryReports.class, "reports-to-count.sql");
  private static final String LINK = SqlFile.read(DeliveryReports.class, "link-report.sql");

  /** Without it, a failure and a delivery that arrive together would not see each other. */
  private static final String LOCK_EMAIL =
      "select event_id from processed_event where event_id = :event for no key update";

  private static final String PRUNE_UNMATCHED =
      "delete from delivery_report where event_id is null and received_at < now() - cast(:age as interval)";

  private final QueueStatements statements;
  private final TransactionTemplate transaction;
  private final Results results;
  private final QueueMetrics metrics;
  private final Map<ReportKind, Counter> received = new EnumMap<>(ReportKind.class);
  private final Counter confirmed;
  private final Counter ignored;

  DeliveryReports(
      QueueStatements statements,
      TransactionTemplate transaction,
      Results results,
      QueueMetrics metrics,
      MeterRegistry meters) {
    this.statements = statements;
    this.transaction = transaction;
    this.results = results;
    this.metrics = metrics;
    this.confirmed = meters.counter("notification.reports.evidence");
    this.ignored = meters.counter("notification.reports.ignored");
    for (ReportKind kind : ReportKind.values()) {
      received.put(
          kind,
          meters.counter("notification.reports", "kind", kind.name().toLowerCase(Locale.ROOT)));
    }
  }

  private record Added(ReportKind kind, boolean ignored) {}

  private record Match(
      String id, ReportKind kind, String messageId, Instant at, UUID eventId, boolean sent) {}

  private static final RowMapper<Added> ADDED = new DataClassRowMapper<>(Added.class);
  private static final RowMapper<Match> MATCH = new DataClassRowMapper<>(Match.class);

  /**
   * Stores reports and applies those whose message is known. The others wait for {@link #match},
   * because a restored ledger may not know yet that it has lost their emails.
   */
  void add(List<DeliveryReport> reports) {
    add(reports, null);
  }

  /** The same for reports that have waited since a time, and so concern no later attempt. */
  void add(List<DeliveryReport> reports, @Nullable Instant receivedBy) {
    if (reports.isEmpty()) {
      return;
    }
    List<String> added =
        statements.query(
            INSERT,
            Map.of(
                "reports",
                JsonMapper.shared().writeValueAsString(reports),
                "receivedBy",
                Objects.toString(receivedBy, "infinity")),
            (row, _) -> row.getString(1));
    statements
        .query(
            MATCHES_BY_ID,
            Map.of("ids", reports.stream().map(DeliveryReport::id).toArray(String[]::new)),
            MATCH)
        .forEach(this::apply);
    for (Added each :
        statements.query(TO_COUNT, Map.of("ids", added.toArray(String[]::new)), ADDED)) {
      Objects.requireNonNull(received.get(each.kind)).increment();
      if (each.ignored) {
        ignored.increment();
      }
    }
  }

  /** Applies reports up to this age that arrived before the ledger knew of their message. */
  void match(Duration age) {
    statements.query(MATCHES_BY_AGE, Map.of("age", age.toString()), MATCH).forEach(this::apply);
  }

  /** Deletes unmatched reports beyond this age; they concern the shop's other emails. */
  void pruneUnmatched(Duration age) {
    statements.update(PRUNE_UNMATCHED, Map.of("age", age.toString()));
  }

  /** One transaction per report: holding several emails could deadlock with a batch of results. */
  private void apply(Match match) {
    transaction.executeWithoutResult(
        _ -> {
          boolean evidence =
              !match.sent && results.markSentByEvidence(match.eventId, match.messageId, match.at);
          statements.query(LOCK_EMAIL, Map.of("event", match.eventId), (_, row) -> row);
          int linked =
              statements.update(
                  LINK, Map.of("id", match.id, "event", match.eventId, "evidence", evidence));
          if (evidence) {
            confirmed.increment();
          }
          if (linked > 0) {
            updateDeadLetter(match);
          }
        });
  }

  private void updateDeadLetter(Match match) {
    switch (match.kind) {
      case BOUNCED -> deadLetter(match, Cause.BOUNCED, "The email bounced");
      case FAILED ->
          deadLetter(
              match,
              Cause.NOT_SENT_BY_PROVIDER,
              "The provider accepted the email but did not deliver it");
      case DELIVERED -> statements.update(RESOLVE_DELIVERED, Map.of("event", match.eventId));
      case ACCEPTED, DELAYED, COMPLAINED -> {}
    }
  }

  private void deadLetter(Match match, Cause cause, String detail) {
    int opened =
        statements
            .query(
                DEAD_LETTER,
                Map.of("id", match.id, "cause", cause.name(), "detail", detail),
                (row, _) -> row.getInt(1))
            .getFirst();
    if (opened > 0) {
      log.warn("Dead-lettered event {} after a delivery report: {}", match.eventId, cause);
      metrics.deadLettered(cause, opened);
    }
  }
}
