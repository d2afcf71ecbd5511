package id.kabar.notification.store;

import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores delivery reports and applies each one once: it marks its email sent if that was not yet
 * known, and opens a dead letter if the email will not arrive. A report never causes a resend.
 */
@Component
public class DeliveryReports {

  private static final Logger log = LoggerFactory.getLogger(DeliveryReports.class);

  private final QueueStatements statements;
  private final TransactionTemplate transaction;
  private final Results results;
  private final QueueMetrics metrics;
  private final Map<ReportKind, Counter> received = new EnumMap<>(ReportKind.class);
  private final Counter confirmed;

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
    for (ReportKind kind : ReportKind.values()) {
      received.put(
          kind,
          meters.counter("notification.reports", "kind", kind.name().toLowerCase(Locale.ROOT)));
    }
  }

  private record Match(
      String id, ReportKind kind, String messageId, Instant at, UUID eventId, boolean sent) {}

  private static final RowMapper<Match> MATCH = new DataClassRowMapper<>(Match.class);

  /** Stores reports and applies those whose email is known; the others wait for {@link #match}. */
  public void add(List<DeliveryReport> reports) {
    if (reports.isEmpty()) {
      return;
    }
    List<String> added =
        statements.query(
            DeliveryReportSql.INSERT,
            Map.of("reports", JsonMapper.shared().writeValueAsString(reports)),
            (row, _) -> row.getString(1));
    received.forEach(
        (kind, counter) -> counter.increment(Collections.frequency(added, kind.name())));
    statements
        .query(
            DeliveryReportSql.MATCHES_BY_ID,
            Map.of("ids", reports.stream().map(DeliveryReport::id).toArray(String[]::new)),
            MATCH)
        .forEach(this::apply);
  }

  /** Applies reports up to this age that arrived before their email's message id was stored. */
  public void match(Duration age) {
    statements
        .query(DeliveryReportSql.MATCHES_BY_AGE, Map.of("age", age.toString()), MATCH)
        .forEach(this::apply);
  }

  /** Deletes unmatched reports beyond this age; they concern the shop's other emails. */
  public void pruneUnmatched(Duration age) {
    statements.update(DeliveryReportSql.PRUNE_UNMATCHED, Map.of("age", age.toString()));
  }

  /** Returns emails with an unknown outcome whose search is due, and schedules their next one. */
  public List<UUID> claimSearches(int limit) {
    return statements.query(
        DeliveryReportSql.CLAIM_SEARCHES,
        Map.of("limit", limit),
        (row, _) -> row.getObject(1, UUID.class));
  }

  /** One transaction per report: holding several emails could deadlock with a batch of results. */
  private void apply(Match match) {
    transaction.executeWithoutResult(
        _ -> {
          boolean evidence =
              !match.sent && results.markSentByEvidence(match.eventId, match.messageId, match.at);
          int linked =
              statements.update(
                  DeliveryReportSql.LINK,
                  Map.of("id", match.id, "event", match.eventId, "evidence", evidence));
          if (evidence) {
            confirmed.increment();
          }
          if (linked > 0 && match.kind == ReportKind.BOUNCED) {
            deadLetter(match, Cause.BOUNCED, "The email bounced");
          } else if (linked > 0 && match.kind == ReportKind.FAILED) {
            deadLetter(
                match,
                Cause.NOT_SENT_BY_PROVIDER,
                "The provider accepted the email but did not send it");
          }
        });
  }

  private void deadLetter(Match match, Cause cause, String detail) {
    int opened =
        statements.update(
            DeliveryReportSql.DEAD_LETTER,
            Map.of("id", match.id, "cause", cause.name(), "detail", detail));
    if (opened > 0) {
      log.warn("Dead-lettered event {} after a delivery report: {}", match.eventId, cause);
      metrics.deadLettered(cause, opened);
    }
  }
}
