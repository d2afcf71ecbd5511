package id.kabar.notification.orderservice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.inbox.NewEmails;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * order-service lost an order in a failover, after its event had reached Kafka. The shop reports it
 * again: the order gets a new id, and its event the same one unless the report differs.
 */
@Tag("slow")
class LostOrderIT extends RunningService {

  @Autowired CorrectedOrders corrected;
  @Autowired NewEmails newEmails;

  private final UUID event = UUID.randomUUID();
  private final UUID lost = UUID.randomUUID();
  private final UUID reportedAgain = ORDERS.paid();

  @Test
  void waitingEmailGetsItsAddressFromTheOrderThatWasReportedAgain() {
    storeAgain();

    publish(lost, Recipient.WITHHELD);

    assertMailedOnceTo(OrderPaidRecords.ADDRESS);
  }

  @Test
  void deadLetterIsSentWhenItsPaymentIsReportedAgain() {
    publish(lost, Recipient.WITHHELD);
    awaitDeadLetter(event, "OPEN UNEXPECTED");
    assertThat(get("/dead-letters/" + idOf(event)).toString()).contains("report it again");

    storeAgain();
    publish(reportedAgain, Recipient.WITHHELD);

    awaitDeadLetter(event, "RESOLVED UNEXPECTED");
    assertMailedOnceTo(OrderPaidRecords.ADDRESS);
  }

  @Test
  void correctionOfTheNewOrderAppliesToTheEventOfTheLostOne() {
    storeAgain();
    ORDERS.corrected(reportedAgain, "siti@right.example");
    corrected.add(List.of(event));

    publish(lost, "siti@wrong.example");

    assertMailedOnceTo("siti@right.example");
  }

  @Test
  void erasureOfTheLostOrderAppliesToLaterEventsOfTheNewOne() {
    corrected.addErased(List.of(lost, event));
    UUID later = UUID.randomUUID();

    publish(reportedAgain, OrderPaidRecords.ADDRESS);
    records().paid(later, reportedAgain);

    eventually().until(() -> stateOf(later), List.of("SENT", "ERASED")::contains);
    assertThat(List.of(event, later)).flatMap(PROVIDER::callsOf).isEmpty();
  }

  @Test
  void erasureOfTheLostOrderAppliesToARecoveredEventOfTheNewOne() {
    corrected.addErased(List.of(lost, event));
    UUID later = UUID.randomUUID();
    String json =
        OrderPaidRecords.json(later, reportedAgain)
            .replace("}", ",\"previousEventId\":\"" + event + "\"}");
    var recovered = new Envelope(later, reportedAgain, EventTypes.RECEIPT, json.getBytes(UTF_8));

    assertThat(newEmails.of(recovered, new RecordHeaders(), null))
        .map(email -> new String(email.envelope().data(), UTF_8))
        .singleElement()
        .asString()
        .contains(Recipient.ERASED);
    assertThat(corrected.isErased(reportedAgain, null, null)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"arrived, 0", "send-again, 1", "replay, 1"})
  void reportUnderAnotherEventIdWaitsForAnOperatorDespiteIdempotencyKeys(String action, int calls) {
    UUID earlier = UUID.randomUUID();
    publish(earlier, lost, "siti@wrong.example");
    awaitSent(earlier);
    storeAgain();

    publish(reportedAgain, Recipient.WITHHELD);

    awaitDeadLetter(event, "OPEN OUTCOME_UNKNOWN");
    assertThat(get("/orders/" + reportedAgain).toString()).contains("The shop sent its data again");
    String replay = "/dead-letters/" + idOf(event) + "/replay";
    post(replay, null).expect(409);
    if (action.equals("replay")) {
      post(replay, "{\"force\":true,\"reason\":\"checked\"}").expect(200);
    } else {
      String sendAgain = "{\"key\":\"%s\",\"acceptDuplicate\":true}".formatted(UUID.randomUUID());
      post(
              "/orders/" + reportedAgain + "/emails/" + event + "/" + action,
              action.equals("arrived") ? "{}" : sendAgain)
          .expect(200);
    }
    awaitDeadLetter(event, "RESOLVED OUTCOME_UNKNOWN");
    assertThat(PROVIDER.callsOf(event)).hasSize(calls);
  }

  @ParameterizedTest
  @ValueSource(strings = {OrderPaidRecords.ADDRESS, Recipient.WITHHELD})
  void lostCorrectionWithholdsTheEmailUntilTheAddressIsConfirmed(String inEvent) {
    Instant at = Instant.now();
    listAddress("siti@right.example", at);
    listAddress(OrderPaidRecords.ADDRESS, at.minusSeconds(1));

    publish(reportedAgain, inEvent);

    awaitAddressInDoubt();
    post("/dead-letters/" + idOf(event) + "/replay", null).expect(200);
    awaitAddressInDoubt();

    ORDERS.hasAddress(reportedAgain, OrderPaidRecords.ADDRESS, at.plusSeconds(1), false);
    post(
            "/orders/" + reportedAgain + "/corrections",
            "{\"to\":\"%s\",\"sendFailed\":true}".formatted(OrderPaidRecords.ADDRESS))
        .expect(200);
    awaitSent(one(UUID.class, "select event_id from resend where original_id = ?", event));
  }

  @Test
  void orderThatIsReportedAgainWithTheCorrectedAddressIsNotInDoubt() {
    listAddress("siti@right.example", Instant.now());
    ORDERS.hasAddress(reportedAgain, "siti@right.example", null, false);

    publish(reportedAgain, "siti@right.example");

    assertMailedOnceTo("siti@right.example");
  }

  @Test
  void failedCorrectionWithholdsAnEmailThatIsAlreadyPublished() {
    ORDERS.hasAddress(reportedAgain, OrderPaidRecords.ADDRESS, null, true);
    ORDERS.lists("failedCorrections", "\"INV/" + reportedAgain + "\"");
    readCorrections();

    publish(reportedAgain, OrderPaidRecords.ADDRESS);

    awaitAddressInDoubt();
  }

  @Test
  void addressIsConfirmedAlthoughTheWithheldEventIsLost() {
    ORDERS.hasAddress(reportedAgain, OrderPaidRecords.ADDRESS, null, true);
    ORDERS.lists("failedCorrections", "\"INV/" + reportedAgain + "\"");
    readCorrections();
    String json =
        OrderPaidRecords.json(event, reportedAgain)
            .replace("paidAt", "occurredAt")
            .replace("}", ",\"orderNumber\":\"INV/" + reportedAgain + "\"}");
    OrderPaidRecords.to(settings.topics().orderEvents())
        .value(reportedAgain.toString(), json, "id.kabar.OrderCancelled.v1");
    awaitDeadLetter(event, "OPEN UNEXPECTED");

    post(
            "/orders/" + reportedAgain + "/corrections",
            "{\"to\":\"siti@right.example\",\"sendFailed\":true}")
        .expect(200);

    assertThat(ORDERS.correctionsOf(reportedAgain)).hasSize(1);
  }

  @Test
  void recoveredRowOfAnEarlierInstallationIsListedWithItsMessageIdAndTheTrueCause() {
    records()
        .send(
            null,
            reportedAgain.toString(),
            OrderPaidRecords.json(event, reportedAgain),
            Map.of(
                "ce_type",
                EventTypes.RECEIPT,
                "kabar-recovered-from",
                Instant.now().minusSeconds(7200).toString()));

    awaitDeadLetter(event, "OPEN OUTCOME_UNKNOWN");
    assertThat(PROVIDER.callsOf(event)).isEmpty();
    assertThat(get("/dead-letters?orderId=" + reportedAgain).toString())
        .contains("<" + event + "@kabar.id>", "RECORD_LOST");
    assertThat(get("/diagnostics").toString()).contains("with an unknown outcome");
    assertThat(get("/orders/" + reportedAgain).toString())
        .contains("in a restore", "[\"CONFIRM_ARRIVED\",\"SEND_AGAIN\",\"PREVIEW\"]")
        .doesNotContain("did not confirm");

    // As after a replay that failed for another reason.
    jdbc.sql("update dead_letter set reason = null, attempts = attempts + 1 where event_id = ?")
        .param(event)
        .update();
    assertThat(get("/orders/" + reportedAgain).toString()).contains("Withheld, because a restore");
  }

  private void listAddress(String address, Instant confirmedAt) {
    ORDERS.lists("addresses", ORDERS.hasAddress(reportedAgain, address, confirmedAt, false));
    readCorrections();
  }

  /** A request that times out is only logged. */
  private void readCorrections() {
    eventually()
        .until(
            () -> {
              corrected.refresh();
              UUID key = Listing.keyOf("INV/" + reportedAgain);
              return corrected.lookUp(Stream.of(key)).isListed(key);
            });
  }

  private void awaitAddressInDoubt() {
    awaitDeadLetter(event, "OPEN UNEXPECTED");
    assertThat(get("/orders/" + reportedAgain).toString())
        .contains("ADDRESS_IN_DOUBT", "CORRECT_ADDRESS", "\"needsAttention\":true");
    assertThat(PROVIDER.callsOf(event)).isEmpty();
  }

  private void storeAgain() {
    ORDERS.published(
        reportedAgain, EventTypes.RECEIPT, OrderPaidRecords.json(event, reportedAgain));
  }

  private void publish(UUID order, String address) {
    publish(event, order, address);
  }

  private void publish(UUID event, UUID order, String address) {
    String json =
        OrderPaidRecords.json(event, order)
            .replace(OrderPaidRecords.ADDRESS, address)
            .replace("}", ",\"orderNumber\":\"INV/" + reportedAgain + "\"}");
    records().value(order.toString(), json, EventTypes.RECEIPT);
  }

  private void assertMailedOnceTo(String address) {
    eventually().until(() -> stateOf(event), List.of("SENT", "UNSENT")::contains);
    assertThat(PROVIDER.callsOf(event))
        .singleElement()
        .satisfies(call -> assertThat(call.getBodyAsString()).contains("\"to\":\"" + address));
  }
}
