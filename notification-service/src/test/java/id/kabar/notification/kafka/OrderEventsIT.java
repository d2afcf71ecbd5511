package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** An order with several emails, from both topics to the operator API. */
@Tag("slow")
class OrderEventsIT extends RunningService {

  private static final String REFUNDED = "id.kabar.OrderRefunded.v1";

  private final UUID order = ORDERS.order(Instant.now());
  private final UUID receipt = UUID.randomUUID();
  private final UUID refund = UUID.randomUUID();

  @Test
  void refundWaitsForItsReceiptOnTheOtherTopic() {
    refund(Instant.now());
    eventually()
        .until(
            () -> get("/orders/" + order).get("waits").toString(),
            waits -> waits.contains("an earlier email"));
    assertThat(PROVIDER.callsFor(refund)).isZero();

    records().paid(receipt, order);

    awaitSent(refund);
    JsonNode history = get("/orders/" + order);
    assertThat(history.get("emails").findValuesAsString("kind"))
        .containsExactly("receipt", "refund");
    assertThat(history.get("verdict").asString())
        .isEqualTo("The refund email was accepted by the provider.");
    assertThat(PROVIDER.callsOf(receipt).getFirst().getLoggedDate())
        .isBefore(PROVIDER.callsOf(refund).getFirst().getLoggedDate());
  }

  @Test
  void refundDoesNotWaitForAReceiptThatWasPruned() {
    refund(Instant.now().minus(Duration.ofDays(60)));

    awaitSent(refund);
    assertThat(PROVIDER.callsFor(refund)).isOne();
  }

  @Test
  void resendKeepsAllFieldsAndClosesOnlyItsOwnDeadLetter() {
    PROVIDER.answersFor(receipt, 422);
    PROVIDER.answersFor(refund, 422);
    records().paid(receipt, order);
    refund(Instant.now());
    awaitDeadLetter(refund, "OPEN REJECTED");
    assertThat(get("/dead-letters?orderId=" + order).at("/letters/0").toString())
        .contains("\"kind\":\"refund\"", "INV/" + order, "s***@")
        .doesNotContain("Kopi", OrderPaidRecords.ADDRESS);
    suspendSending();
    UUID key = UUID.randomUUID();

    operator()
        .post(
            "/orders/" + order + "/emails",
            "{\"email\":\"%s\",\"key\":\"%s\",\"reason\":\"requested\"}".formatted(refund, key));

    assertThat(
            one(
                String.class,
                "select convert_from(payload, 'UTF8') from inbox where event_id = ?",
                key))
        .contains("Kopi", "RF-1");
    assertThat(deadLetterOf(refund)).isEqualTo("DISCARDED REJECTED");
    assertThat(deadLetterOf(receipt)).isEqualTo("OPEN REJECTED");
    activateSending();
    awaitSent(key);
    assertThat(get("/orders/" + order).get("verdict").asString())
        .startsWith("The receipt email failed");
  }

  @Test
  void resendRejectsAnEmailOfAnotherOrder() {
    String request = "{\"email\":\"%s\",\"reason\":\"requested\"}".formatted(UUID.randomUUID());

    assertThat(post("/orders/" + order + "/emails", request).text()).contains("no-such-email");
  }

  @Test
  void findsAnOrderByItsNumber() {
    assertThat(get("/orders?orderNumber=INV/" + order).at("/orders/0/id").asString())
        .isEqualTo(order.toString());
    assertThat(operator().call("GET", "/orders", null).status()).isEqualTo(400);
  }

  private void refund(Instant paidAt) {
    String json =
        """
        {"eventId":"%s","orderId":"%s","customerEmail":"%s","orderNumber":"INV/%2$s","totalAmount":15000000,
         "currency":"IDR","items":[{"name":"Kopi","quantity":1,"unitAmount":15000000}],"occurredAt":"%s",
         "sequence":2,"paidAt":"%s","previousEventId":"%s","previousEventAt":"%s",
         "reference":"RF-1","amount":500000,"refundedAmount":500000}
        """
            .formatted(
                refund, order, OrderPaidRecords.ADDRESS, Instant.now(), paidAt, receipt, paidAt);
    ORDERS.published(order, REFUNDED, json);
    OrderPaidRecords.to(settings.topics().orderEvents()).value(order.toString(), json, REFUNDED);
  }
}
