package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.ServiceWithShortTimeouts;
import id.kabar.notification.sending.state.SuspensionReason;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Failures of one email, of the account and of a quota, as an operator sees them. */
@Tag("slow")
class FailurePolicyIT extends ServiceWithShortTimeouts {

  private static final String REASON = "{\"reason\":\"test\"}";

  @Test
  void oneFailingEmailInAQuietShopNeitherSuspendsSendingNorRepeatsWithoutLimit() {
    UUID bad = UUID.randomUUID();
    PROVIDER.answersFor(bad, 500);
    records().paid(bad, UUID.randomUUID());
    eventually()
        .until(
            () -> {
              // Skips the back-off, and renews the redrive rounds so that only the limit ends it.
              jdbc.sql("update inbox set due_at = now() where event_id = ?").param(bad).update();
              jdbc.sql("update dead_letter set redrives = 0 where event_id = ?")
                  .param(bad)
                  .update();
              return deadLetterOf(bad).equals("OPEN OUTCOME_UNKNOWN");
            });

    assertThat(PROVIDER.callsFor(bad)).isEqualTo(8);
    assertThat(breakers.circuitBreaker("email").getMetrics().getNumberOfFailedCalls()).isEqualTo(1);
    assertThat(get("/provider").get("gate").asString()).isEqualTo("OPEN");
  }

  @Test
  void sameRejectionOfSeveralRecipientsHoldsAllEmailsUntilItEnds() {
    PROVIDER.answers(400, "{\"message\":\"Policy 7 forbids mail for ani@example.com\"}");
    List<UUID> events = Stream.of("a", "b", "c", "d", "e").map(this::paidBy).toList();

    eventually().until(() -> sending.status().refusal() != null);
    var health = operator().call("GET", "/actuator/health", null);
    assertThat(health.status()).isEqualTo(503);
    assertThat(health.text()).contains("Policy 7 forbids").doesNotContain("ani@");
    eventually()
        .until(
            () ->
                events.stream().map(this::deadLetterOf).filter("REPLAYED REJECTED"::equals).count()
                    == 2);

    PROVIDER.accepts();
    events.forEach(this::awaitSent);
  }

  @ParameterizedTest
  @CsvSource({
    "400, Access denied, REJECTED",
    "403, Forbidden, CREDENTIALS_REFUSED",
    "400, Daily quota exceeded, PROVIDER_UNAVAILABLE"
  })
  void newEmailIsSentWithoutWaitingForAProbeAndThoseThatFailAloneBecomeDeadLetters(
      int status, String text, String cause) {
    PROVIDER.answers(status, "{\"message\":\"" + text + "\"}");
    List<UUID> failing = Stream.of("a", "b", "c", "d").map(this::paidBy).toList();
    eventually().until(() -> failing.stream().allMatch(event -> PROVIDER.callsFor(event) > 0));
    eventually().until(() -> sending.status().reason() != null);
    withoutScheduledProbes(
        () -> {
          UUID next = UUID.randomUUID();
          PROVIDER.answersFor(next, 202);
          records().paid(next, UUID.randomUUID());
          awaitSent(next);
        });

    eventually()
        .until(
            () -> {
              // Other customers keep ordering, and the delays between attempts pass.
              UUID other = UUID.randomUUID();
              PROVIDER.answersFor(other, 202);
              records().paid(other, UUID.randomUUID());
              awaitSent(other);
              // One row per statement: holding several could deadlock with a batch of results.
              for (UUID event : failing) {
                jdbc.sql("update inbox set due_at = now() where event_id = ?")
                    .param(event)
                    .update();
                // No automatic retries, which would reach into the next test.
                jdbc.sql("update dead_letter set redrives = 99 where event_id = ?")
                    .param(event)
                    .update();
              }
              return failing.stream()
                  .allMatch(
                      event -> redrivesOf(event) == 99 && deadLetterOf(event).startsWith("OPEN"));
            });
    assertThat(failing).map(this::deadLetterOf).containsOnly("OPEN " + cause);
  }

  /** Every suspension lasts for minutes, so that only an email that need not wait can end it. */
  private void withoutScheduledProbes(Runnable action) {
    jdbc.sql(
            """
            create function postpone_probe() returns trigger language plpgsql as
            'begin new.shut_until = now() + interval ''5 minutes''; return new; end';
            create trigger postpone_probe before update on provider
            for each row when (new.shut_until is not null) execute function postpone_probe();
            update provider set shut_until = shut_until
            """)
        .update();
    try {
      action.run();
    } finally {
      jdbc.sql("drop function postpone_probe cascade").update();
    }
  }

  @Test
  void spentQuotaCostsNoAttemptsAndOutlastsTheHold() {
    PROVIDER.answers(429, "{\"message\":\"You have reached your daily quota\"}");
    UUID event = records().paid();
    endHold();
    eventually().until(() -> PROVIDER.callsFor(event) >= 3);

    JsonNode status = get("/provider");
    assertThat(status.get("quota").asBoolean()).isTrue();
    assertThat(status.get("lastFailure").asString()).contains("429", "daily quota");
    PROVIDER.accepts();
    awaitSent(event);
    assertThat(deadLetterOf(event)).isEqualTo("NONE");
  }

  @Test
  void forcedSendingBacksOffAfterAFailedLogin() {
    PROVIDER.asksForAPause(401, "300");
    suspendSending();
    List<UUID> events = pay(10);
    eventually().until(() -> get("/provider").get("waiting").asInt() >= 10);

    post("/provider/force", REASON);
    eventually().until(() -> sending.status().reason() == SuspensionReason.REFUSED);
    eventually().until(() -> events.stream().map(this::stateOf).noneMatch("SENDING"::equals));
    assertThat(PROVIDER.calls()).isEqualTo(1);

    PROVIDER.accepts();
    post("/provider/force", REASON);
    events.forEach(this::awaitSent);
    assertThat(sending.refresh().refusal()).isNull();
  }

  @Test
  void probePrefersAnUntriedEmail() {
    PROVIDER.asksForAPause(403, "300");
    UUID bad = records().paid();
    eventually().until(() -> stateOf(bad).equals("UNSENT"));
    jdbc.sql("update inbox set due_at = now() - interval '1 hour' where event_id = ?")
        .param(bad)
        .update();
    UUID untried = records().paid();
    eventually().until(() -> get("/waiting-emails").toString().contains(untried.toString()));

    jdbc.sql("update provider set shut_until = now()").update();
    eventually().until(() -> stateOf(untried).equals("UNSENT"));
    assertThat(PROVIDER.callsFor(bad)).isEqualTo(1);

    PROVIDER.accepts();
    activateSending();
    List.of(bad, untried).forEach(this::awaitSent);
  }

  @Test
  void operatorDiscardsAWaitingEmail() {
    suspendSending();
    UUID event = records().paid();
    UUID other = records().paid();
    eventually().until(() -> get("/waiting-emails").toString().contains(event.toString()));
    String discard = "/waiting-emails/" + event + "/discard";

    assertThat(anonymous().call("POST", discard, REASON).status()).isEqualTo(401);
    assertThat(post(discard, "{}").status()).isEqualTo(400);
    assertThat(post(discard, REASON).status()).isEqualTo(200);
    assertThat(post(discard, REASON).status()).isEqualTo(404);

    activateSending();
    awaitSent(other);
    assertThat(deadLetterOf(event)).startsWith("DISCARDED");
    assertThat(PROVIDER.callsFor(event)).isZero();
  }

  @Test
  void claimThatKeepsFailingTurnsHealthDownWithItsSqlState() {
    suspendSending();
    UUID event = records().paid();
    eventually().until(() -> get("/waiting-emails").toString().contains(event.toString()));
    jdbc.sql(
            "alter table processed_event add constraint broken check (state <> 'SENDING') not valid")
        .update();
    try {
      activateSending();
      eventually()
          .until(
              () ->
                  operator()
                      .call("GET", "/actuator/health", null)
                      .text()
                      .contains("\"sqlState\":\"23514\""));
      assertThat(health("claims")).isEqualTo(503);
    } finally {
      jdbc.sql("alter table processed_event drop constraint broken").update();
    }
    awaitSent(event);
    eventually().until(() -> health("claims") == 200);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          revoke insert on processed_event from current_user | grant insert on processed_event to current_user | SEND_LOOP_FAILING | permission denied for table processed_event (SQL state 42501)
          create trigger broken before insert on attempt execute function broken() | drop trigger broken on attempt | SEND_LOOP_FAILING | SQL state P0001
          revoke insert on inbox from current_user | grant insert on inbox to current_user | LISTENER_FAILING | permission denied for table inbox (SQL state 42501)
          """)
  void statementThatKeepsFailingIsNamedUntilItSucceeds(
      String breaks, String fixes, String code, String error) {
    jdbc.sql(
            "create or replace function broken() returns trigger language plpgsql as $$ begin raise 'ani@example.com'; end $$")
        .update();
    PROVIDER.answers(422);
    jdbc.sql(breaks).update();
    UUID event = records().paid();
    try {
      eventually().until(() -> get("/provider").path("failures").toString().contains(error));

      assertThat(get("/diagnostics").toString())
          .contains("The notifications database", error)
          .doesNotContain("ani@");
      eventually().untilAsserted(() -> assertThat(get("/flow").toString()).contains(code, error));
    } finally {
      jdbc.sql(fixes).update();
    }
    awaitDeadLetter(event, "OPEN REJECTED");
    eventually().until(() -> !get("/provider").path("failures").toString().contains(error));
    assertThat(get("/diagnostics").toString()).doesNotContain(error);
  }

  @Test
  void statusThatTheDatabaseRejectsNamesTheError() {
    jdbc.sql("revoke select on inbox from current_user").update();
    try {
      assertThat(operator().call("GET", "/provider", null).text())
          .contains("The notifications database", "permission denied for table inbox");
    } finally {
      jdbc.sql("grant select on inbox to current_user").update();
    }
    eventually().until(() -> health("claims") == 200);
  }

  @Test
  void loginCheckSendsNoEmail() {
    assertThat(post("/provider/check", "{}").text())
        .contains("\"name\":\"http\"", "PRIMARY", "\"idempotencyKeys\":true");
    eventually()
        .untilAsserted(() -> assertThat(PROVIDER.calls()).isEqualTo(callsForStoredEmails()));
  }

  /** An earlier test's email may still be retried. */
  private int callsForStoredEmails() {
    return jdbc.sql("select event_id from processed_event").query(UUID.class).list().stream()
        .mapToInt(PROVIDER::callsFor)
        .sum();
  }

  @Test
  void pauseThatEndedLongAgoDoesNotCountTowardTheHold() {
    jdbc.sql(
            "update provider set outage_since = now() - interval '1 day', throttled_until = now() - interval '1 day'")
        .update();
    PROVIDER.asksForAPause(429, "300");
    UUID event = records().paid();
    eventually().until(() -> sending.status().reason() == SuspensionReason.THROTTLED);
    assertThat(sending.status().outage().toHours()).isZero();
    PROVIDER.accepts();
    activateSending();
    awaitSent(event);
  }

  private UUID paidBy(String name) {
    UUID event = UUID.randomUUID();
    String json =
        OrderPaidRecords.json(event, UUID.randomUUID())
            .replace(OrderPaidRecords.ADDRESS, name + "@example.com");
    records().value(name, json, "id.kabar.OrderPaid.v1");
    return event;
  }
}
