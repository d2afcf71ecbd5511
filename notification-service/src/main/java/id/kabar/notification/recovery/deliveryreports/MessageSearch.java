package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import id.kabar.support.tasks.PeriodicTasks;
import id.kabar.support.tasks.TaskFailed;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Searches the provider's records for emails whose outcome is unknown. Finding one marks it sent.
 * Finding nothing changes nothing, because those records may lag.
 */
@Component
class MessageSearch {

  private static final int BATCH_SIZE = 25;

  private static final String CLAIM = SqlFile.read(MessageSearch.class, "claim-searches.sql");
  private static final String ANY_SCHEDULED =
      "select exists (select from message_search where due_at > now())";

  private final QueueStatements statements;
  private final List<SelectedProvider> providers;
  private final DeliveryReports reports;
  private final Clock clock;

  MessageSearch(
      QueueStatements statements, EmailProviders providers, DeliveryReports reports, Clock clock) {
    this.statements = statements;
    this.providers = providers.all().stream().filter(SelectedProvider::supportsLookup).toList();
    this.reports = reports;
    this.clock = clock;
  }

  @Scheduled(fixedRate = 5_000)
  void searchDue() {
    if (providers.isEmpty()) {
      return;
    }
    List<UUID> events = claim(BATCH_SIZE);
    if (events.isEmpty()
        && statements.query(ANY_SCHEDULED, Map.of(), (row, _) -> row.getBoolean(1)).getFirst()) {
      PeriodicTasks.markSkipped();
    }
    PeriodicTasks.runIndependently(
        providers.stream().<Runnable>map(it -> () -> search(it, events)).toArray(Runnable[]::new));
  }

  /** Returns emails with an unknown outcome whose search is due, and schedules their next one. */
  List<UUID> claim(int limit) {
    return statements.query(
        CLAIM, Map.of("limit", limit), (row, _) -> row.getObject(1, UUID.class));
  }

  private void search(SelectedProvider provider, List<UUID> events) {
    String detail = "found by message search at " + provider.name();
    try {
      for (UUID event : events) {
        provider
            .findMessageId(event)
            .map(
                id ->
                    new DeliveryReport(
                        "search:" + event, ReportKind.ACCEPTED, clock.instant(), id, event, detail))
            .ifPresent(report -> reports.add(List.of(report)));
      }
    } catch (EmailNotSent e) {
      Integer status = e.report().status(); // the text may name a customer
      throw new TaskFailed(
          "Message search at "
              + provider.name()
              + (status == null ? " got no response" : " returned HTTP " + status),
          /* outage= */ status == null || status == 429 || status >= 500);
    }
  }
}
