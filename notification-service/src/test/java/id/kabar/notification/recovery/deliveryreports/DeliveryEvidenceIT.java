package id.kabar.notification.recovery.deliveryreports;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.notification.operations.maintenance.Pruning;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Delivery reports resolve unknown outcomes, in any order and however often they arrive. */
@Tag("slow")
@Tag("sql")
class DeliveryEvidenceIT extends ServiceWithWebhooks {

  private static final String QUOTA = "\"failed\":{\"reason\":\"reached_daily_quota\"}";
  private static final String FULL =
      "\"bounce\":{\"type\":\"Transient\",\"subType\":\"MailboxFull\"}";
  private static final String NO_SUCH_USER = "\"bounce\":{\"type\":\"Permanent\"}";
  private static final String NOTHING = "\"subject\":\"Paid\"";

  private final UUID event = UUID.randomUUID();

  @Autowired BeanFactory beans;

  @Test
  void reportWithTheEventIdResolvesAnUnknownOutcome() {
    UUID order = unknownOutcome();

    reportOn(event, "sent", NOTHING);

    assertThat(stateOf(event)).isEqualTo("SENT");
    assertThat(messageOf(event)).isEqualTo("reported-" + event);
    assertThat(deadLetterOf(event)).isEqualTo("RESOLVED OUTCOME_UNKNOWN");
    assertThat(steps(order)).containsOnlyOnce("ACCEPTED").endsWith("CONFIRMED");
    assertThat(PROVIDER.callsFor(event)).isOne();
  }

  @Test
  void reportAboutAnotherEmailAndASearchWithoutResultChangeNothing() {
    unknownOutcome();

    reportOn(UUID.randomUUID(), "delivered", NOTHING);
    jdbc.sql(
            "update processed_event set unknown_since = now() - interval '1 hour' where event_id = ?")
        .param(event)
        .update();
    assertThat(GivenReports.claimSearches(beans)).contains(event);
    assertThat(GivenReports.claimSearches(beans))
        .as("before the next search is due")
        .doesNotContain(event);

    assertThat(deadLetterOf(event)).isEqualTo("OPEN OUTCOME_UNKNOWN");
    assertThat(PROVIDER.callsFor(event)).isOne();
    reportOn(event, "sent", NOTHING); // leaves no open dead letter for other tests
  }

  @Test
  void reportMayArriveWhileTheSendIsInFlight() {
    PROVIDER.holdResponses();
    UUID order = paidOrder(event);
    eventually().until(() -> PROVIDER.callsFor(event) > 0);

    reportOn(event, "delivered", NOTHING);

    assertThat(stateOf(event)).isEqualTo("SENT");
    assertThat(one(Long.class, "select count(*) from inbox where event_id = ?", event)).isZero();
    assertThat(steps(order)).containsSubsequence("ACCEPTED", "DELIVERED");
    PROVIDER.releaseResponses();
  }

  @Test
  void historyIsOrderedWhateverTheOrderOfReportsAndTheProvidersClock() {
    UUID order = sent();

    for (String type : List.of("complained", "delivered", "sent", "delivery_delayed")) {
      reportOn(event, type, NOTHING);
    }

    assertThat(steps(order))
        .containsOnlyOnce("ACCEPTED")
        .endsWith("ACCEPTED", "DELAYED", "DELIVERED", "COMPLAINED");
  }

  @Test
  void repeatedBounceOpensOneDeadLetter() throws Exception {
    unknownOutcome();

    inParallel(4, () -> reportOn(event, "bounced", NO_SUCH_USER));
    reportOn(event, "sent", NOTHING);
    assertThat(deadLetterOf(event)).isEqualTo("OPEN BOUNCED");

    discard(event);
    reportOn(event, "suppressed", NOTHING);
    assertThat(deadLetterOf(event)).isEqualTo("DISCARDED BOUNCED");
  }

  @Test
  void emailThatFailedForTheShopsQuotaIsReplayedUnderANewKey() throws Exception {
    UUID order = sent();
    reportOn(event, "failed", QUOTA);
    reportOn(event, "sent", NOTHING);
    assertThat(deadLetterOf(event)).isEqualTo("OPEN NOT_SENT_BY_PROVIDER");
    assertThat(get("/orders/" + order).toString())
        .contains("reached_daily_quota")
        .doesNotContain("BOUNCED");

    assertThat(inParallel(3, () -> replay(event).status()))
        .containsExactlyInAnyOrder(200, 409, 409);

    assertThat(deadLetterOf(event)).isEqualTo("RESOLVED NOT_SENT_BY_PROVIDER");
    UUID second = awaitResend(order, event);

    reportOn(second, "failed", QUOTA);
    JsonNode bulk = post("/dead-letters/replay", "{\"orderId\":\"" + order + "\"}").json();

    assertThat(bulk.at("/job/replayed").asInt(-1)).as("%s", bulk).isOne();
    assertThat(List.of(event, second, awaitResend(order, second)))
        .allMatch(email -> PROVIDER.callsFor(email) == 1);
  }

  @Test
  void replayNeverFallsBackToTheAddressThatAnOperatorCorrected() {
    UUID order = sent();
    operator()
        .post("/orders/" + order + "/emails", Map.of("to", "ani@example.com", "reason", "typo"));
    UUID corrected = awaitResend(order, event);
    reportOn(corrected, "failed", QUOTA);

    assertThat(replay(corrected).expect(409).text()).contains("replay-recipient-unknown");

    discard(corrected);
  }

  @Test
  void fullMailboxIsReplayedInBulkToTheSameAddressPastAnOrderThatIsGone() {
    UUID gone = UUID.randomUUID();
    records().paid(gone, UUID.randomUUID());
    awaitSent(gone);
    UUID order = sent();
    reportOn(gone, "bounced", FULL);
    reportOn(event, "bounced", FULL);

    JsonNode bulk =
        post("/dead-letters/replay", "{\"ids\":[%d,%d]}".formatted(idOf(gone), idOf(event)))
            .expect(202)
            .json();

    assertThat(bulk.path("refusals")).hasToString("{\"RECIPIENT_UNKNOWN\":1}");
    assertThat(PROVIDER.callsFor(awaitResend(order, event))).isOne();
    assertThat(deadLetterOf(event)).isEqualTo("RESOLVED NOT_SENT_BY_PROVIDER");
    discard(gone);
  }

  @ParameterizedTest
  @ValueSource(strings = {FULL, NO_SUCH_USER})
  void bounceAfterAForcedReplayIsSentAgainOnlyWithAConfirmation(String bounce) {
    UUID order = unknownOutcome();
    jdbc.sql(
            "update processed_event set unknown_since = now() - interval '2 days' where event_id = ?")
        .param(event)
        .update();
    PROVIDER.reset();
    force(event).expect(200);
    awaitSent(event);

    reportOn(event, "bounced", bounce);
    jdbc.sql("update processed_event set sent_at = now() - interval '10 years' where event_id = ?")
        .param(event)
        .update();
    beans.getBean(Pruning.class).pruneLedger(Duration.ofDays(3_000)); // keeps the doubt

    assertThat(replay(event).expect(409).text()).contains("replay-outcome-unknown");
    assertThat(get("/orders/" + order).at("/emails/0/mayHaveArrived").asBoolean()).isTrue();
    assertThat(stateOf(event)).isEqualTo("SENT");
    assertThat(steps(order)).as("who sent the second copy").containsOnlyOnce("OPERATED");

    force(event).expect(200);
    UUID resend = awaitResend(order, event);
    reportOn(resend, "bounced", FULL);
    assertThat(replay(resend).status()).as("a resend has its own id").isEqualTo(200);
  }

  @Test
  void bounceAfterARetryUnderOneKeyNeedsNoConfirmation() {
    UUID order = unknownOutcome();
    PROVIDER.reset();
    replay(event).expect(200);
    awaitSent(event);

    reportOn(event, "bounced", FULL);

    assertThat(get("/orders/" + order).at("/emails/0/mayHaveArrived").asBoolean()).isFalse();
    replay(event).expect(200);
    awaitResend(order, event);
  }

  @Test
  void bounceIsReplayedOnlyByForce() {
    UUID order = sent();
    reportOn(event, "suppressed", NOTHING);
    assertThat(replay(event).expect(409).text()).contains("replay-address-refused");

    force(event).expect(200);

    assertThat(deadLetterOf(event)).isEqualTo("RESOLVED BOUNCED");
    assertThat(PROVIDER.callsFor(awaitResend(order, event))).isOne();
  }

  @Test
  void bounceThatWasResentIsNotReplayedEvenByForce() {
    UUID order = sent();
    reportOn(event, "suppressed", NOTHING);
    operator().post("/orders/" + order + "/emails", Map.of("reason", "the address is right"));
    awaitResend(order, event);

    assertThat(deadLetterOf(event)).isEqualTo("RESOLVED BOUNCED");
    assertThat(force(event).expect(409).text()).contains("replay-not-open");
  }

  @Test
  void lateBounceOfAResentEmailLeavesNothingToDo() {
    UUID order = sent();
    operator()
        .post("/orders/" + order + "/emails", Map.of("to", "ani@example.com", "reason", "typo"));
    awaitResend(order, event);

    report("late" + event, "bounced", messageOf(event));

    JsonNode history = get("/orders/" + order);
    assertThat(history.at("/emails/0/state").asString()).isEqualTo("BOUNCED");
    assertThat(history.path("waits")).isEmpty();
    assertThat(history.path("verdict").asString()).endsWith("was accepted by the provider.");
  }

  @Test
  void deliveryAfterABounceIsShownAsDelivered() {
    UUID order = sent();
    reportOn(event, "bounced", NO_SUCH_USER);

    report("later" + event, "delivered", messageOf(event));

    assertThat(get("/orders/" + order).at("/emails/0/state").asString()).isEqualTo("DELIVERED");
  }

  private ServiceClient.Response force(UUID email) {
    return post(
        "/dead-letters/" + idOf(email) + "/replay", "{\"force\":true,\"reason\":\"checked\"}");
  }

  private void discard(UUID email) {
    post("/dead-letters/" + idOf(email) + "/discard", "{\"reason\":\"phoned\"}").expect(200);
  }

  private ServiceClient.Response replay(UUID email) {
    return post("/dead-letters/" + idOf(email) + "/replay", "{}");
  }

  /** Also asserts that the order has exactly one resend besides the given email. */
  private UUID awaitResend(UUID order, UUID besides) {
    UUID resend =
        one(
            UUID.class,
            "select event_id from resend where order_id = ? and event_id <> ?",
            order,
            besides);
    awaitSent(resend);
    return resend;
  }

  private UUID sent() {
    UUID order = paidOrder(event);
    awaitSent(event);
    return order;
  }

  private UUID unknownOutcome() {
    PROVIDER.answers(422, "This Idempotency-Key was already used with another body.");
    UUID order = paidOrder(event);
    awaitDeadLetter(event, "OPEN OUTCOME_UNKNOWN");
    return order;
  }

  /**
   * The provider's clock is far behind. Unless the email is sent, its message id is new to Kabar.
   */
  private int reportOn(UUID email, String type, String data) {
    String message =
        one(
            String.class,
            "select coalesce((select provider_message_id from processed_event where event_id = ?), ?)",
            email,
            "reported-" + email);
    String body =
        """
        {"type":"email.%s","created_at":"2026-01-01T00:00:00Z",
         "data":{"email_id":"%s","tags":{"kabar_event_id":"%s"},%s}}"""
            .formatted(type, message, email, data);
    return assertThat(report(type + email, Instant.now(), body, "a2FiYXI="))
        .isEqualTo(204)
        .actual();
  }

  private List<String> steps(UUID order) {
    return get("/orders/" + order).path("steps").findValuesAsString("step");
  }
}
