package id.kabar.notification.operations.support.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.notification.event.EventTypes;
import id.kabar.operators.diagnostics.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** What an operator sees of the unknown outcomes after a restore, and closes as arrived. */
class UnknownOutcomesIT extends RunningService {

  /** Before this installation, so no idempotency key protects its email. */
  private static final String ROW_AT = "2020-01-02T03:04:05Z";

  @Autowired private Diagnostic unknownOutcomeDiagnostic;

  @Test
  void deadLetterAndHistoryShowTheMessageIdAndTheTimeOfTheRow() {
    UUID event = unknownOutcome();

    JsonNode letter = get("/dead-letters/" + idOf(event)).required("letter");
    JsonNode email = get("/orders/" + letter.required("orderId").asString()).at("/emails/0");

    for (JsonNode shown : List.of(letter, email)) {
      assertThat(shown.required("messageId").asString()).isEqualTo("<" + event + "@kabar.id>");
      assertThat(shown.required("rowAt").asString()).isEqualTo(ROW_AT);
    }
  }

  @Test
  void mimeMessageShowsItsOwnId() {
    var email = GivenRequestedEmail.mime("ani@example.com");
    email.event.put("messageId", "<1@app>");
    ORDERS.requested(email);

    records()
        .send(
            null,
            email.id.toString(),
            email.event.toString(),
            Map.of("ce_type", EventTypes.REQUESTED, "kabar-recovered-from", ROW_AT));
    awaitDeadLetter(email.eventId, "OPEN OUTCOME_UNKNOWN");

    assertThat(get("/dead-letters/" + idOf(email.eventId)).findValuesAsString("messageId"))
        .containsOnly("<1@app>");
    assertThat(get("/orders/" + email.id).at("/emails/0/messageId").asString())
        .isEqualTo("<1@app>");
  }

  @Test
  void selectedUnknownOutcomesCountAsSentAndOtherDeadLettersAreSkipped() {
    List<UUID> events = List.of(unknownOutcome(), rejected(), unknownOutcome());
    UUID unselected = unknownOutcome();
    String request = "{\"ids\":" + events.stream().map(this::idOf).toList() + ",\"dryRun\":";
    String result = "\"matched\":3,\"arrived\":2,\"notLookedAt\":0";

    assertThat(post("/dead-letters/arrived", request + "true}").text()).contains(result);
    assertThat(events).map(this::stateOf).containsOnly("UNSENT");
    assertThat(post("/dead-letters/arrived", request + "false}").text()).contains(result);

    assertThat(events).map(this::stateOf).containsExactly("SENT", "UNSENT", "SENT");
    assertThat(deadLetterOf(unselected)).isEqualTo("OPEN OUTCOME_UNKNOWN");
    assertThat(get("/dead-letters/" + idOf(events.getFirst())).at("/history/0/action").asString())
        .isEqualTo("ARRIVED");
    assertThat(PROVIDER.callsOf(events.getFirst())).isEmpty();
  }

  @Test
  void rejectedEmailThatMayHaveArrivedIsCountedMarkedAndClosedOnlyByItsId() {
    UUID event = rejected();
    String path = "/dead-letters/" + idOf(event);
    var findings = unknownOutcomeDiagnostic.run();
    JsonNode before = get(path).required("letter");

    // A restore leaves this in the ledger for an email that is open in the backup.
    jdbc.sql(
            "update processed_event set unknown_since = now(), unknown_provider = 'unknown' where event_id = ?")
        .param(event)
        .update();

    assertThat(unknownOutcomeDiagnostic.run()).isNotEmpty().isNotEqualTo(findings);
    JsonNode letter = get(path).required("letter");
    assertThat(List.of(before, letter))
        .map(each -> each.required("mayHaveArrived").asBoolean())
        .containsExactly(false, true);
    assertThat(letter.required("messageId").asString()).isEqualTo("<" + event + "@kabar.id>");

    post("/dead-letters/arrived", "{\"cause\":\"REJECTED\"}").expect(200);
    assertThat(deadLetterOf(event)).isEqualTo("OPEN REJECTED");

    assertThat(post("/dead-letters/arrived", "{\"ids\":[" + idOf(event) + "]}").text())
        .contains("\"arrived\":1");
    assertThat(stateOf(event)).isEqualTo("SENT");
    assertThat(get(path).requiredAt("/letter/mayHaveArrived").asBoolean()).isFalse();
    assertThat(unknownOutcomeDiagnostic.run()).isEqualTo(findings);
  }

  @Test
  void copiesAreSelectedApartAndNeverShowTheCustomersAddress() {
    UUID original = unknownOutcome();
    UUID copy = unknownOutcome();
    jdbc.sql("update processed_event set copy_of = ? where event_id = ?")
        .params(original, copy)
        .update();

    assertThat(get("/dead-letters?copies=false").findValuesAsString("eventId"))
        .contains(original.toString())
        .doesNotContain(copy.toString());
    JsonNode listed = get("/dead-letters?copies=true").at("/letters/0");
    assertThat(listed.required("copy").asBoolean()).isTrue();
    assertThat(listed.hasNonNull("customer")).as("no address is configured").isFalse();

    post("/dead-letters/arrived", "{\"copies\":true}").expect(200);

    assertThat(List.of(original, copy)).map(this::stateOf).containsExactly("UNSENT", "SENT");
  }

  @Test
  void waitingEmailsThatMayHaveBeenSentAreCountedWhileSendingIsPaused() {
    post("/provider/pause", "{\"reason\":\"test\"}").expect(200);
    UUID fresh = UUID.randomUUID();
    UUID lost;
    try {
      paidOrder(fresh);
      lost = recoveredRow(records());
      eventually()
          .until(
              () -> get("/waiting-emails").toString(),
              list -> list.contains(fresh.toString()) && list.contains(lost.toString()));

      assertThat(get("/waiting-emails?limit=1").required("mayHaveBeenSent").asInt()).isOne();
    } finally {
      post("/provider/resume", "{\"reason\":\"test\"}").expect(200);
    }
    awaitSent(fresh);
    awaitDeadLetter(lost, "OPEN OUTCOME_UNKNOWN");
  }

  private UUID unknownOutcome() {
    UUID event = recoveredRow(records());
    awaitDeadLetter(event, "OPEN OUTCOME_UNKNOWN");
    return event;
  }

  /** Publishes the event of a row that Kabar had lost, and returns its id. */
  static UUID recoveredRow(OrderPaidRecords records) {
    UUID event = UUID.randomUUID();
    UUID order = ORDERS.paid();
    records.send(
        null,
        order.toString(),
        OrderPaidRecords.json(event, order),
        Map.of("ce_type", EventTypes.RECEIPT, "kabar-recovered-from", ROW_AT));
    return event;
  }
}
