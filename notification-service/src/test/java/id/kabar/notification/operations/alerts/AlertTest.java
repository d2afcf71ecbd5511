package id.kabar.notification.operations.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;

/** Keeps the thresholds equal to those of the Prometheus rules, and the titles to the manual's. */
class AlertTest {

  @ParameterizedTest
  @EnumSource
  void hasTheDelayOfItsPrometheusRule(Alert alert) throws IOException {
    Map<String, Object> rule =
        switch (alert) {
          case DEAD_LETTERS_OPEN -> rule("notification", "DeadLettersOpen");
          case MANY_WRONG_ADDRESSES -> rule("notification", "ManyWrongAddresses");
          case BACKUP_OVERDUE -> rule("notification", "BackupOverdue");
          case EMAILS_LATE,
              EVENTS_UNREAD,
              SEND_LOOP_FAILING,
              LISTENER_FAILING,
              ORDER_SERVICE_UNAVAILABLE ->
              rule("notification", "EmailsDelayed");
          case SENDING_SUSPENDED, FALLBACK_ACTIVE -> rule("notification", "ProviderNotCalled");
          case EMAILS_EXPIRED -> rule("notification", "EmailsExpired");
          case LEDGER_NOT_VERIFIED -> rule("notification", "LedgerNotVerified");
          case EVENTS_MISSING -> rule("notification", "EventsMissing");
          case RECONCILIATION_FAILING -> rule("notification", "ReconciliationFailing");
          case TASK_FAILING -> rule("notification", "TaskFailing");
          case BOUNCES_UNREADABLE -> rule("notification", "BouncesUnreadable");
          case REPORTS_REJECTED -> rule("order", "ReportsRejected");
          case SHOP_OUTBOX_LATE -> rule("order", "ShopOutboxLate");
          case SHOP_OUTBOX_UNREADABLE -> rule("order", "ShopOutboxUnreadable");
          case OUTBOX_LATE, KAFKA_UNAVAILABLE -> rule("outbox", "OutboxNotPublishing");
        };

    assertThat(rule).containsEntry("for", alert.delay().toMinutes() + "m");
  }

  @ParameterizedTest
  @EnumSource
  void adviceSuitsTheReaderOfDoctor(Alert alert) {
    assertThat(alert.advice()).doesNotContain("doctor");
  }

  @ParameterizedTest
  @EnumSource
  void troubleshootingLinksItsTitleToARunbook(Alert alert) {
    assertThat(Path.of("../docs/operations/troubleshooting.md"))
        .content(UTF_8)
        .contains("[" + alert.problem() + "](");
  }

  @Test
  void anEventIsLateAtTheAgeOfThePrometheusRule() throws IOException {
    assertThat(rule("outbox", "OutboxNotPublishing").get("expr"))
        .asString()
        .contains("age_seconds) > " + Flow.LATE_AFTER.toSeconds() + " ");
  }

  @Test
  void aBackupIsOverdueAtTheAgeOfThePrometheusRule() throws IOException {
    assertThat(rule("notification", "BackupOverdue").get("expr"))
        .asString()
        .endsWith("> " + BackupAge.OVERDUE_AFTER.toHours() + " * 3600");
  }

  private static Map<String, Object> rule(String file, String name) throws IOException {
    Map<String, List<Map<String, List<Map<String, Object>>>>> yaml =
        new Yaml().load(Files.readString(Path.of("../docs", file + "-alerts.yaml")));
    return yaml.get("groups").stream()
        .flatMap(group -> group.get("rules").stream())
        .filter(rule -> name.equals(rule.get("alert")))
        .findFirst()
        .orElseThrow();
  }
}
