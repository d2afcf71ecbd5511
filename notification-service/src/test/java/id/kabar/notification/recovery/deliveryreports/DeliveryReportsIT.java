package id.kabar.notification.recovery.deliveryreports;

import static id.kabar.notification.provider.ReportKind.ACCEPTED;
import static id.kabar.notification.provider.ReportKind.BOUNCED;
import static id.kabar.notification.provider.ReportKind.DELIVERED;
import static id.kabar.notification.provider.ReportKind.FAILED;
import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Sent;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.recovery.redelivery.GivenReplays;
import id.kabar.notification.recovery.redelivery.GivenResends;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import id.kabar.notification.store.QueueMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Which reports change an email, and what they leave for an operator to do. */
class DeliveryReportsIT {

  private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private static final GivenResends resends = new GivenResends(store);
  private static final GivenReplays replays = new GivenReplays(store);
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final DeliveryReports reports =
      new DeliveryReports(
          store.statements,
          new TransactionTemplate(new DataSourceTransactionManager(store.connection)),
          store.results,
          new QueueMetrics(meters, Clock.systemUTC()),
          meters);
  private final NewEmail email = receipt();

  @BeforeEach
  void enqueue() {
    store.empty();
    store.run("delete from delivery_report");
    store.enqueue(email);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "FAILED@1 DELIVERED@2, RESOLVED NOT_SENT_BY_PROVIDER",
    "BOUNCED@1 DELIVERED@2, RESOLVED BOUNCED",
    "DELIVERED@2 FAILED@1, ''",
    "DELIVERED@1 BOUNCED@2, OPEN BOUNCED",
    "BOUNCED@2 DELIVERED@1, OPEN BOUNCED",
    "BOUNCED@1 DELIVERED@1, OPEN BOUNCED",
    "FAILED@1 DELIVERED@2 FAILED@3, OPEN NOT_SENT_BY_PROVIDER",
    "FAILED@1 BOUNCED@2, OPEN BOUNCED",
    "BOUNCED@1 FAILED@2, OPEN BOUNCED"
  })
  void theProvidersLatestReportDecidesInAnyOrderOfArrival(String arrivals, String deadLetter) {
    send(email, "ses");

    for (String arrival : arrivals.split(" ", -1)) {
      String[] parts = arrival.split("@", -1);
      Instant at = NOON.plusSeconds(Long.parseLong(parts[1]));
      reports.add(
          List.of(
              new DeliveryReport(arrival, ReportKind.valueOf(parts[0]), at, "own", id(email), "")));
    }

    assertThat(String.join("", deadLetters())).isEqualTo(deadLetter);
  }

  @Test
  void ignoresAndCountsOnceAReportAboutARejectedEmail() {
    ClaimedEmail claimed = store.claimOnly(email);
    store.markMayBeSent(claimed, "smtp");
    store.deadLetter(claimed, Cause.REJECTED);

    report(email, DELIVERED, "staging");
    report(email, DELIVERED, "staging");

    assertThat(states()).containsExactly("UNSENT");
    assertThat(deadLetters()).containsExactly("OPEN REJECTED");
    assertThat(ignored()).isOne();
  }

  @Test
  void reportFromBeforeTheAttemptNeverBecomesEvidence() {
    report(email, BOUNCED, "staging");
    ClaimedEmail claimed = store.claimOnly(email);
    store.markMayBeSent(claimed, "smtp");

    reports.match(Duration.ofHours(1));
    assertThat(states()).containsExactly("SENDING");

    store.markSent(claimed);
    reports.match(Duration.ofHours(1));
    assertThat(deadLetters()).isEmpty();
  }

  @Test
  void ignoredReportIsNotAppliedToALaterAttempt() {
    store.retry(store.claimOnly(email), Cause.PROVIDER_UNAVAILABLE);
    report(email, FAILED, "staging");
    store.run("update delivery_report set received_at = now() - interval '1 minute'");
    store.run(
        "update processed_event set created_at = now() - interval '2 minutes', last_failed_at = now() - interval '2 minutes'");
    send(email, "smtp");

    reports.match(Duration.ofHours(1));

    assertThat(deadLetters()).isEmpty();
  }

  @Test
  void ignoresAnotherMessageOfASentEmail() {
    send(email, "postmark");

    report(email, BOUNCED, "staging");

    assertThat(deadLetters()).isEmpty();
    assertThat(ignored()).isOne();
  }

  @Test
  void mailServersIdCountsOnlyOnceAReportHasRepeatedIt() {
    NewEmail relayed = receipt();
    send(email, "smtp");
    report(email, ACCEPTED, "own");
    report(email, FAILED, "staging");
    store.enqueue(relayed);
    send(relayed, "smtp");

    report(relayed, BOUNCED, "id behind the relay");

    assertThat(deadLetters()).containsExactly("OPEN BOUNCED");
  }

  @Test
  void reportWaitsUntilARestoredLedgerDoubtsItsEmail() {
    report(email, ACCEPTED, "lost");
    report(email, BOUNCED, "lost");
    store.run("update ledger_checkpoint set restarted_at = now()");
    store.possiblySent.markRecovered(List.of(email));

    reports.match(Duration.ofHours(1));

    assertThat(states()).containsExactly("SENT");
    assertThat(deadLetters()).containsExactly("OPEN BOUNCED");
  }

  @Test
  void reportStopsAForcedReplayThatIsStillWaiting() {
    forceReplayAfterRestore();

    report(email, DELIVERED, "lost");

    assertThat(store.claim()).isEmpty();
    assertThat(deadLetters()).containsExactly("RESOLVED OUTCOME_UNKNOWN");
    assertThat(ignored()).isZero();
  }

  @Test
  void cancellingAForcedReplayMakesTheOutcomeUnknownAgain() {
    long job = forceReplayAfterRestore();

    replays.cancel(job);

    assertThat(store.texts("select state from processed_event where unknown_since is not null"))
        .containsExactly("UNSENT");
  }

  @ParameterizedTest
  @EnumSource(names = {"BOUNCED", "FAILED"})
  void onlyTheLatestResendBecomesADeadLetter(ReportKind kind) {
    send(email, "ses");
    NewEmail first = resend();
    NewEmail second = resend();
    NewEmail refund = GivenStore.refundAfter(email);
    store.enqueue(refund);
    send(refund, "ses");

    List.of(email, first, second, refund).forEach(each -> report(each, kind, "own"));

    assertThat(store.texts("select event_id from dead_letter"))
        .containsExactlyInAnyOrder(id(second).toString(), id(refund).toString());
  }

  /** The doubt after a restore has no failed attempt whose outcome is unknown. */
  private long forceReplayAfterRestore() {
    store.deadLetter(store.claimOnly(email), Cause.OUTCOME_UNKNOWN);
    store.run("delete from attempt");
    return replays.force(id(email));
  }

  private NewEmail resend() {
    NewEmail resend = resends.resend(email);
    send(resend, "ses");
    return resend;
  }

  private static void send(NewEmail next, String provider) {
    store.results.markSent(
        List.of(new Sent(store.claimOnly(next), provider, "own", System.nanoTime())));
  }

  private void report(NewEmail about, ReportKind kind, String message) {
    UUID event = id(about);
    reports.add(
        List.of(new DeliveryReport(kind + message + event, kind, NOON, message, event, "")));
  }

  private static List<String> states() {
    return store.texts("select state from processed_event");
  }

  private static List<String> deadLetters() {
    return store.texts("select state || ' ' || cause from dead_letter");
  }

  private double ignored() {
    return meters.counter("notification.reports.ignored").count();
  }
}
