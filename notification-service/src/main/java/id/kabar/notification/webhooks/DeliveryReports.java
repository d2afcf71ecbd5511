package id.kabar.notification.webhooks;

import id.kabar.notification.inbox.Results;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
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
public class DeliveryReports {

  private static final Logger log = LoggerFactory.getLogger(DeliveryReports.class);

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

  private record Added(String id, ReportKind kind) {}

  private record Match(
      String id, ReportKind kind, String messageId, Instant at, UUID eventId, boolean sent) {}

  private static final RowMapper<Added> ADDED = new DataClassRowMapper<>(Added.class);
  private static final RowMapper<Match> MATCH = new DataClassRowMapper<>(Match.class);

  /**
   * Stores reports and applies those whose message is known. The others wait for {@link #match},
   * because a restored ledger may not know yet that it has lost their emails.
   */
  public void add(List<DeliveryReport> reports) {
    if (reports.isEmpty()) {
      return;
    }
    List<Added> added =
        statements.query(
            DeliveryReportSql.INSERT,
            Map.of("reports", JsonMapper.shared().writeValueAsString(reports)),
            ADDED);
    added.forEach(each -> Objects.requireNonNull(received.get(each.kind)).increment());
    statements
        .query(
            DeliveryReportSql.MATCHES_BY_ID,
            Map.of("ids", reports.stream().map(DeliveryReport::id).toArray(String[]::new)),
            MATCH)
        .forEach(this::apply);
    statements
        .query(
            DeliveryReportSql.COUNT_IGNORED,
            Map.of("ids", added.stream().map(Added::id).toArray(String[]::new)),
            (row, _) -> row.getLong(1))
        .forEach(ignored::increment);
  }

  /** Applies reports up to this age that arrived before the ledger knew of their message. */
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
          statements.query(
              DeliveryReportSql.LOCK_EMAIL, Map.of("event", match.eventId), (_, row) -> row);
          int linked =
              statements.update(
                  DeliveryReportSql.LINK,
                  Map.of("id", match.id, "event", match.eventId, "evidence", evidence));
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
      case DELIVERED ->
          statements.update(DeliveryReportSql.RESOLVE_DELIVERED, Map.of("event", match.eventId));
      case ACCEPTED, DELAYED, COMPLAINED -> {}
    }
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
