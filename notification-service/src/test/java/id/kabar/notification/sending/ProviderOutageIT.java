package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.notification.ServiceWithShortTimeouts;
import id.kabar.notification.sending.state.SendingMode;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** The provider is down: emails wait in the inbox, visibly, and the provider is only probed. */
@Tag("slow")
class ProviderOutageIT extends ServiceWithShortTimeouts {

  @Autowired MeterRegistry meters;

  @Test
  void emailsWaitWhileTheServiceStaysReadyAndAreSentWhenTheProviderIsBack() {
    PROVIDER.answers(503);
    UUID rejected = UUID.randomUUID();
    PROVIDER.answersFor(rejected, 422);
    records().paid(rejected, UUID.randomUUID());
    awaitDeadLetter(rejected, "OPEN REJECTED"); // its own fault; the others wait
    List<UUID> events = new ArrayList<>(payAtOnce(12));
    events.addAll(pay(288));

    eventually().until(() -> paused("outage") == 1);
    assertThat(health("readiness")).isEqualTo(200);
    assertThat(operator().call("GET", "/actuator/health", null).text()).contains("OUTAGE since ");
    int calls = PROVIDER.calls();
    assertThat(calls).isLessThan(150);
    PROVIDER.accepts();

    events.forEach(this::awaitSent);
    // one email more or less: a call that was rejected with 503 is repeated
    assertThat(PROVIDER.calls()).isLessThanOrEqualTo(calls + events.size() + 10);
    assertThat(events).allSatisfy(event -> assertThat(deadLetterOf(event)).isEqualTo("NONE"));
    eventually().until(() -> paused("outage") == 0);
  }

  @Test
  void emailThatAlwaysFailsIsLeftToAnOperatorAndOthersAreSent() {
    pay(12).forEach(this::awaitSent); // the breaker's window is full of successes
    UUID bad = UUID.randomUUID();
    PROVIDER.answersFor(bad, 503);
    records().paid(bad, UUID.randomUUID());
    List<UUID> good = new ArrayList<>();
    eventually()
        .until(
            () -> {
              good.addAll(pay(8));
              return redrivesOf(bad) == 2 && deadLetterOf(bad).equals("OPEN PROVIDER_UNAVAILABLE");
            });
    assertThat(breakers.circuitBreaker("email").getState()).isEqualTo(CircuitBreaker.State.CLOSED);
    int calls = PROVIDER.callsFor(bad);
    good.forEach(this::awaitSent);
    pay(3).forEach(this::awaitSent);
    assertThat(PROVIDER.callsFor(bad)).isEqualTo(calls);
    assertThat(get("/dead-letters/" + idOf(bad)).toString()).contains("\"redrivesItself\":false");
  }

  @Test
  void rejectedCredentialsHoldAllEmailsUntilTheyAreFixed() {
    PROVIDER.answers(401);
    List<UUID> events = pay(30);
    eventually().until(() -> paused("refused") == 1);
    var health = operator().call("GET", "/actuator/health", null);
    assertThat(health.status()).isEqualTo(503);
    assertThat(health.text()).contains("HTTP 401", "email.http.credentials");
    assertThat(health("readiness")).isEqualTo(200);
    // however long it lasts, no operator has to handle each email
    endHold();
    eventually().until(() -> sending.status().outage().toMinutes() > 0);
    await().during(Duration.ofSeconds(1)).until(() -> PROVIDER.calls() < 60); // two polls
    assertThat(events).allSatisfy(event -> assertThat(deadLetterOf(event)).isEqualTo("NONE"));
    assertThat(PROVIDER.calls()).isLessThan(60);

    PROVIDER.accepts();

    events.forEach(this::awaitSent);
    eventually().until(() -> anonymous().call("GET", "/actuator/health", null).status() == 200);
  }

  @Test
  void singleRejectedEmailIsLeftToAnOperatorAndOthersAreSent() {
    UUID rejection = UUID.randomUUID();
    PROVIDER.answersFor(rejection, 403);
    records().paid(rejection, UUID.randomUUID());
    List<UUID> others = new ArrayList<>();
    eventually()
        .until(
            () -> {
              others.addAll(pay(1));
              return deadLetterOf(rejection).equals("OPEN CREDENTIALS_REFUSED");
            });
    others.forEach(this::awaitSent);
  }

  @Test
  void outageSpendsNoAutomaticRetriesOfDeadLetters() {
    PROVIDER.answers(503);
    List<UUID> events = payAtOnce(12);
    endHold();
    events.forEach(event -> eventually().until(() -> deadLetterOf(event).contains("UNAVAILABLE")));
    assertThat(meters.get("notification.giving_up").gauge().value()).isEqualTo(1);
    assertThat(paused("outage")).isEqualTo(1);
    int calls = PROVIDER.calls();
    // the provider is tested again and again, with a dead letter that fails each time
    eventually().until(() -> PROVIDER.calls() > calls + 2);
    assertThat(events).allSatisfy(event -> assertThat(redrivesOf(event)).isZero());
    PROVIDER.reset();
    events.forEach(event -> awaitDeadLetter(event, "RESOLVED PROVIDER_UNAVAILABLE"));
    assertThat(get("/dead-letters/jobs").toString())
        .contains("\"kind\":\"REDRIVE\"", "automatic retry after a provider outage");
  }

  @Test
  void discardCountsTheDeadLettersThatWillStillBeSent() {
    suspendSending();
    int before = get("/provider").requiredAt("/pending/deadLetters").asInt();
    UUID event = records().paid();
    endHold();
    awaitDeadLetter(event, "OPEN PROVIDER_UNAVAILABLE");

    var result = post("/waiting-emails/discard", "{\"kind\":\"receipt\",\"reason\":\"loop\"}");

    assertThat(result.json().required("pendingDeadLetters").asInt()).isGreaterThan(before);
    activateSending();
    awaitSent(event);
  }

  @Test
  void emailThatIsDueLaterDoesNotPreventAProbeWithADeadLetter() {
    suspendSending();
    UUID later = records().paid();
    String delay = "update inbox set due_at = now() + interval '1 minute' where event_id = ?";
    eventually().until(() -> jdbc.sql(delay).param(later).update() == 1);
    List<UUID> events = pay(3);
    endHold();
    events.forEach(event -> awaitDeadLetter(event, "OPEN PROVIDER_UNAVAILABLE"));

    jdbc.sql("update provider set shut_until = now() - interval '1 s'").update();
    events.forEach(event -> awaitDeadLetter(event, "RESOLVED PROVIDER_UNAVAILABLE"));
    assertThat(PROVIDER.callsFor(later)).isZero();
    jdbc.sql("update inbox set due_at = now() where event_id = ?").param(later).update();
    awaitSent(later);
  }

  @Test
  void deadLetterOfALongOutageRecordsAnInterruptedAttempt() {
    suspendSending();
    UUID order = UUID.randomUUID();
    UUID discarded = attemptedByADeadInstance(order, "1 minute");
    UUID forced =
        attemptedByADeadInstance(UUID.randomUUID(), "25 h"); // no key is valid for so long
    endHold();
    awaitDeadLetter(discarded, "OPEN PROVIDER_UNAVAILABLE");
    awaitDeadLetter(forced, "OPEN OUTCOME_UNKNOWN");
    assertThat(get("/dead-letters/" + idOf(forced)).get("attempts").toString())
        .contains("the claim expired before a result was recorded");

    String why = "\"reason\":\"they were asked\"}";
    post("/dead-letters/" + idOf(discarded) + "/discard", "{" + why);
    post("/dead-letters/" + idOf(forced) + "/replay", "{\"force\":true," + why);
    activateSending();
    awaitDeadLetter(forced, "RESOLVED OUTCOME_UNKNOWN");
    UUID next = UUID.randomUUID();
    records().paid(discarded, order); // its event comes again
    records().paid(next, order);
    awaitSent(next);
    assertThat(PROVIDER.callsFor(discarded)).isZero();
  }

  /** Its claim has expired, and its email waits in the inbox. */
  private UUID attemptedByADeadInstance(UUID order, String ago) {
    UUID event = UUID.randomUUID();
    records().paid(event, order);
    String attempt =
        """
        insert into processed_event
            (event_id, order_id, state, owner, claim_expires_at, attempts, unknown_since)
        select event_id, order_id, 'SENDING', 'dead', now() - interval '1 s', 1, now() - cast(? as interval)
        from inbox
        where event_id = ?
        """;
    eventually().until(() -> jdbc.sql(attempt).params(ago, event).update() == 1);
    return event;
  }

  @Test
  void deadLetterOfAnUnknownEventIsLeftToAnOperator() {
    UUID order = UUID.randomUUID();
    records().value(order.toString(), "poison", "id.kabar.OrderPaid.v1");
    String outage = "update dead_letter set cause = 'PROVIDER_UNAVAILABLE' where order_id = ?";
    eventually().until(() -> jdbc.sql(outage).param(order).update() == 1);
    assertThat(get("/dead-letters?orderId=" + order).toString())
        .contains("\"redrivesItself\":false");
  }

  @Test
  void operatorForcesCallsDespiteAnOpenBreaker() {
    suspendSending();
    List<UUID> events = pay(5);
    assertThat(PROVIDER.calls()).isZero();
    post("/provider/force", "{\"reason\":\"I know better\"}");
    events.forEach(this::awaitSent);
    post("/provider/resume", "{\"reason\":\"done\"}");
    assertThat(get("/provider").get("manual").asString()).isEqualTo("AUTOMATIC");
    assertThat(anonymous().call("POST", "/provider/pause", "{}").status()).isEqualTo(401);
  }

  @Test
  void deferredForcedCallsAreCountedAndEndAsADeadLetter() {
    PROVIDER.asksForAPause(429, "1");
    post("/provider/force", "{\"reason\":\"they say it works\"}");
    UUID event = records().paid();
    eventually().until(() -> deadLetterOf(event).endsWith("PROVIDER_UNAVAILABLE"));
    assertThat(PROVIDER.callsFor(event)).isGreaterThanOrEqualTo(2);
    PROVIDER.accepts();
    post("/provider/resume", "{\"reason\":\"it does\"}");
    awaitSent(records().paid());
    eventually().until(() -> sending.status().mode() == SendingMode.ACTIVE);
  }

  @Test
  void showsAPauseThatTheProviderRequested() {
    PROVIDER.asksForAPause(503, "3");
    UUID event = records().paid();
    eventually().until(() -> paused("throttled") == 1);
    JsonNode provider = get("/provider");
    assertThat(provider.propertyNames())
        .contains("gate", "reason", "since", "refusal", "manual", "manualBy", "manualReason")
        .contains("paused", "givingUp", "verifyingLedger", "oldestMillis", "pending", "orders")
        .contains("provider", "quota", "lastFailure", "fallback", "orderServiceFailure")
        .contains("refused", "failures", "moreOrders")
        .hasSize(23);
    assertThat(provider.get("waiting").asInt()).isEqualTo(1);
    assertThat(provider.get("throttledMillis").asLong()).isBetween(0L, 3_000L);
    PROVIDER.accepts();
    awaitSent(event);
    assertThat(PROVIDER.callsFor(event)).isEqualTo(2);
  }

  /** Queues the emails first, so that enough of them fail to open the breaker before any retry. */
  private List<UUID> payAtOnce(int count) {
    suspendSending();
    List<UUID> events = pay(count);
    eventually().until(() -> get("/provider").get("waiting").asInt() >= count);
    activateSending();
    return events;
  }

  private double paused(String reason) {
    return meters.get("notification.paused").tag("reason", reason).gauge().value();
  }
}
