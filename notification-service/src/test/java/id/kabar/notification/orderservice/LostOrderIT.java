package id.kabar.notification.orderservice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.kafka.NewEmails;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * order-service lost an order in a failover, after its event had reached Kafka. The shop reports it
 * again: the order gets a new id, and its event the same one.
 */
class LostOrderIT extends RunningService {

  @Autowired CorrectedOrders corrected;
  @Autowired NewEmails newEmails;

  private final UUID event = UUID.randomUUID();
  private final UUID lost = UUID.randomUUID();
  private final UUID reportedAgain = ORDERS.paid();

  @Test
  void waitingEmailGetsItsAddressFromTheOrderThatWasReportedAgain() {
    storeAgain();

    publish(lost, OrderService.WITHHELD);

    assertMailedOnceTo(OrderPaidRecords.ADDRESS);
  }

  @Test
  void deadLetterIsSentWhenItsPaymentIsReportedAgain() {
    publish(lost, OrderService.WITHHELD);
    awaitDeadLetter(event, "OPEN UNEXPECTED");
    assertThat(get("/dead-letters/" + idOf(event)).toString()).contains("report it again");

    storeAgain();
    publish(reportedAgain, OrderService.WITHHELD);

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
    var recovered =
        new Envelope(later, reportedAgain, EmailKinds.RECEIPT_TYPE, json.getBytes(UTF_8));

    assertThat(newEmails.of(recovered, new RecordHeaders(), null))
        .map(email -> new String(email.envelope().data(), UTF_8))
        .singleElement()
        .asString()
        .contains(OrderService.ERASED);
    assertThat(corrected.isErased(reportedAgain, null)).isTrue();
  }

  private void storeAgain() {
    ORDERS.published(
        reportedAgain, EmailKinds.RECEIPT_TYPE, OrderPaidRecords.json(event, reportedAgain));
  }

  private void publish(UUID order, String address) {
    String json =
        OrderPaidRecords.json(event, order)
            .replace(OrderPaidRecords.ADDRESS, address)
            .replace("}", ",\"orderNumber\":\"INV/" + reportedAgain + "\"}");
    records().value(order.toString(), json, EmailKinds.RECEIPT_TYPE);
  }

  private void assertMailedOnceTo(String address) {
    eventually().until(() -> stateOf(event), List.of("SENT", "UNSENT")::contains);
    assertThat(PROVIDER.callsOf(event))
        .singleElement()
        .satisfies(call -> assertThat(call.getBodyAsString()).contains("\"to\":\"" + address));
  }
}
