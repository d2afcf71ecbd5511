package id.kabar.notification.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.notification.SeveralInstances;
import id.kabar.notification.recovery.reconciliation.OverdueEvents;
import id.kabar.notification.store.GivenRefusals;
import id.kabar.notification.store.Overdue;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.support.TransactionTemplate;

/** Two instances on one database. The tests run the tasks, and move the stored times back. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class AlertsIT extends SeveralInstances {

  @AutoClose private final GivenChannel channel = new GivenChannel();

  private ServiceClient operator;

  @BeforeAll
  void startBoth() {
    String[] settings = {
      "notification.alerts.webhook-url=" + channel.url(), "email.shop.name=Toko Ani"
    };
    operator = start(settings);
    start(settings);
    eventually().until(() -> jdbc.sql("select from incident").query().listOfRows().size() >= 4);
    var tasks =
        instances.stream()
            .flatMap(each -> each.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream())
            .filter(task -> task.toString().matches(".*\\.(Alerts|FailureMetrics)\\..*"))
            .toList();
    assertThat(tasks).hasSize(8);
    tasks.forEach(task -> task.cancel(false));
  }

  @BeforeEach
  void noIncident() {
    operator.post("/provider/resume", Map.of("reason", "test"));
    jdbc.sql(
            "delete from incident; delete from last_backup; delete from dead_letter; delete from inbox")
        .update();
    sampleFailures();
    channel.respondsWith(200);
    channel.messages.clear();
    channel.requests.set(0);
  }

  @Test
  void postsOneMessageWhenAnIncidentBeginsAndOneWhenItEnds() throws Exception {
    operator.post("/provider/pause", Map.of("reason", "asked by ani@example.com"));
    runForMinutes(1);
    assertThat(channel.messages).isEmpty();

    runForMinutes(3);
    assertThat(channel.messages)
        .singleElement()
        .asString()
        .startsWith("[Kabar, Toko Ani] Problem: Customers' emails are delayed")
        .contains("An operator or a restore paused it. Waiting emails: 0.")
        .endsWith(
            "http://localhost:"
                + instances.getFirst().getEnvironment().getProperty("server.port")
                + "/")
        .doesNotContain("ani@example.com");

    operator.post("/provider/resume", Map.of("reason", "test"));
    runForMinutes(7);
    assertThat(channel.messages).hasSize(2).last().asString().contains("Resolved: Emails can");
  }

  @Test
  void repeatsAnOpenIncidentOnceADayWithItsCount() throws Exception {
    operator.post("/provider/pause", Map.of("reason", "test"));
    runForMinutes(2);
    passes(Duration.ofHours(23));
    runTasks();
    assertThat(channel.messages).hasSize(1);

    passes(Duration.ofHours(1));
    runForMinutes(1);

    assertThat(channel.messages)
        .hasSize(2)
        .last()
        .asString()
        .contains("Still open: Customers' emails are delayed.", "Waiting emails: 0.");
  }

  @Test
  void countsNewWrongAddressesOnceADayAndStillReportsAnotherFailure() throws Exception {
    givenADeadLetter("BOUNCED");
    observeOrders();
    givenADeadLetter("BOUNCED");
    observeOrders();
    assertThat(channel.messages).singleElement().asString().contains("wait for support: 1.");

    for (int day = 0; day < 2; day++) {
      passes(Duration.ofDays(1));
      jdbc.sql("update dead_letter set last_failed_at = last_failed_at - interval '1 day'")
          .update();
      observeOrders();
      assertThat(channel.messages).hasSize(2).last().asString().contains("wait for support: 2.");
    }

    givenADeadLetter("OUTCOME_UNKNOWN");
    runForMinutes(15);
    assertThat(channel.messages).hasSize(3).last().asString().contains("need an operator: 1.");
  }

  @Test
  void countsNewRefusedEmailsOnceADayAndWhenAnIncidentEnds() throws Exception {
    GivenRefusals.markedNow(jdbc);
    runForMinutes(1);
    GivenRefusals.markedNow(jdbc);
    runForMinutes(1);
    assertThat(channel.messages)
        .singleElement()
        .asString()
        .contains("Notice: 1 email was refused")
        .endsWith("#/?state=REFUSED");

    for (int day = 0; day < 2; day++) {
      passes(Duration.ofDays(1));
      runTasks();
      assertThat(channel.messages).hasSize(2).last().asString().contains("2 emails were refused");
    }

    operator.post("/provider/pause", Map.of("reason", "test"));
    runForMinutes(2);
    operator.post("/provider/resume", Map.of("reason", "test"));
    runForMinutes(6);
    assertThat(channel.messages.getLast())
        .contains("Resolved:", "2 emails were refused and are being retried")
        .doesNotContain("No action");
  }

  private void givenADeadLetter(String cause) {
    jdbc.sql(
            "select open_dead_letter(gen_random_uuid(), gen_random_uuid(), ?, '', 1, now(), now(), false)")
        .param(cause)
        .query()
        .singleRow();
    sampleFailures();
  }

  private void sampleFailures() {
    instances.forEach(each -> each.getBean(FailureMetrics.class).sample());
  }

  private void observeOrders() throws Exception {
    sampleFailures();
    instances.forEach(each -> each.getBean(Alerts.class).observeOrders());
    runTasks();
  }

  @Test
  void reportsABackupThatIsOver26HoursOldUntilItsRecordIsDeleted() throws Exception {
    jdbc.sql("insert into last_backup (completed_at) values (now() - interval '25 hours')")
        .update();
    runForMinutes(1);
    assertThat(channel.messages).isEmpty();

    jdbc.sql("update last_backup set completed_at = now() - interval '27 hours'").update();
    runForMinutes(1);
    assertThat(channel.messages).singleElement().asString().contains("last backup: 27.");

    jdbc.sql("delete from last_backup").update();
    runForMinutes(5);
    assertThat(channel.messages).hasSize(2).last().asString().contains("Resolved: No backup");
  }

  @Test
  void retriesAfterThePauseThatTheWebhookRequests(CapturedOutput log) throws Exception {
    channel.respondsWith(429);
    operator.post("/provider/pause", Map.of("reason", "test"));
    runForMinutes(2);
    assertThat(channel.requests).hasValue(1);
    assertThat(finding(1).message()).contains("HTTP 429");

    channel.respondsWith(200);
    passes(Duration.ofMinutes(1));
    runTasks();
    assertThat(channel.requests).hasValue(1);

    runForMinutes(2);
    assertThat(channel.messages).hasSize(1);
    assertThat(finding(1).severity()).isEqualTo(Severity.OK);
    assertThat(log.getAll() + operator.call("GET", "/actuator/prometheus", null).text())
        .contains("Failed to post alert", "notification_alert_posts_total")
        .doesNotContain(GivenChannel.SECRET);
  }

  @Test
  void postsTheMessageOfAnInstanceThatDiedAfterClaimingIt() throws Exception {
    jdbc.sql("insert into incident (alert, message) values ('OF_A_LATER_VERSION', 'text')")
        .update();
    assertThat(instances.getFirst().getBean(Incidents.class).claim()).isPresent();
    runTasks();
    assertThat(channel.messages).isEmpty();

    runForMinutes(2);
    assertThat(channel.messages).containsExactly("text");
  }

  @Test
  void dropsAnUnpostedResolutionWhenTheProblemReturns() throws Exception {
    givenAnUnpostedResolution();
    operator.post("/provider/pause", Map.of("reason", "test"));
    runForMinutes(3);
    assertThat(channel.messages).isEmpty();
    assertThat(finding(0).severity()).isEqualTo(Severity.OK);

    operator.post("/provider/resume", Map.of("reason", "test"));
    runForMinutes(6);
    assertThat(channel.messages).singleElement().asString().contains("Resolved: Emails can");
  }

  @Test
  void beginsAgainIfTheProblemReturnsWhileItsResolutionIsBeingPosted() throws Exception {
    givenAnUnpostedResolution();
    Incidents incidents = instances.getFirst().getBean(Incidents.class);
    Incidents.Message resolution = incidents.claim().orElseThrow();
    operator.post("/provider/pause", Map.of("reason", "test"));
    runTasks();
    incidents.markPosted(resolution);

    runForMinutes(3);
    assertThat(channel.messages).singleElement().asString().contains("Sending is suspended");
  }

  private void givenAnUnpostedResolution() {
    jdbc.sql(
            "insert into incident (alert, message, failure) values ('SENDING_SUSPENDED', 'Resolved', 'HTTP 500')")
        .update();
  }

  @Test
  void reportsTheResultOfATestMessage() {
    channel.respondsWith(404);
    var failed = operator.call("POST", "/alerts/test", null);
    assertThat(failed.status()).isEqualTo(502);
    assertThat(failed.text()).contains("HTTP 404").doesNotContain(GivenChannel.SECRET);
    assertThat(finding(0)).isEqualTo(finding(1));

    channel.respondsWith(200);
    operator.post("/alerts/test", Map.of());
    assertThat(channel.messages).singleElement().asString().contains("Test:");
  }

  /** The shop's time of an event may be long past when it reports the event. */
  @ParameterizedTest
  @CsvSource({
    ", false, 0 minutes, false, 1",
    ", false, 3 minutes, true,",
    "Failed to reconcile events: order-service returned HTTP 500, false, 0 minutes, true,",
    "Kafka timed out, true, 3 minutes, true, 1"
  })
  void anEventIsLateByItsTimeInTheOutboxWhileTheFeedIsRead(
      String problem, boolean afterFeed, String sinceSuccess, boolean fails, Long late) {
    var instance = instances.getFirst();
    OverdueEvents events = instance.getBean(OverdueEvents.class);
    instance
        .getBean(TransactionTemplate.class)
        .executeWithoutResult( // hides the rows from the running reconciliation
            transaction -> {
              transaction.setRollbackOnly();
              givenUnpublishedEvents(
                  instance.getBean(JdbcClient.class), problem, afterFeed, sinceSuccess);

              assertThat(events.reconciliationFailure().isPresent()).isEqualTo(fails);
              assertThat(events.unpublishedFor(Duration.ofHours(1)).map(Overdue::count))
                  .isEqualTo(Optional.ofNullable(late));
            });
  }

  private static void givenUnpublishedEvents(
      JdbcClient jdbc, String problem, boolean afterFeed, String sinceSuccess) {
    jdbc.sql(
            "update reconciliation set problem = ?, failed_after_feed = ?, succeeded_at = now() - cast(? as interval)")
        .params(problem, afterFeed, sinceSuccess)
        .update();
    jdbc.sql(
            """
            insert into expected_event (event_id, order_id, type, status, occurred_at, status_at)
            select gen_random_uuid(), gen_random_uuid(), 'paid', 'UNPUBLISHED', now() - interval '1 day', now() - waited
            from unnest(array[interval '0', interval '2 hours']) as waited
            """)
        .update();
  }

  private void runForMinutes(int minutes) throws Exception {
    runTasks();
    for (int i = 0; i < minutes; i++) {
      passes(Duration.ofMinutes(1));
      runTasks();
    }
  }

  private void runTasks() throws Exception {
    AtomicInteger next = new AtomicInteger();
    RunningService.inParallel(
        6,
        () -> {
          Alerts alerts = instances.get(next.getAndIncrement() % 2).getBean(Alerts.class);
          alerts.observeEmails();
          alerts.postNext();
          return alerts;
        });
  }

  /** The ledger's incident is reset, because its verification takes real time. */
  private void passes(Duration time) {
    jdbc.sql("delete from incident where alert = 'LEDGER_NOT_VERIFIED'").update();
    jdbc.sql("update failed_call set shared_at = shared_at - cast(? as interval)")
        .param(time.toString())
        .update();
    jdbc.sql(
            """
            update incident
            set differs_since = differs_since - t, observed_at = observed_at - t, post_after = post_after - t,
                announced_at = announced_at - t
            from cast(? as interval) as t
            """)
        .param(time.toString())
        .update();
  }

  private Finding finding(int instance) {
    return instances.get(instance).getBean(AlertCheck.class).run().getFirst();
  }
}
