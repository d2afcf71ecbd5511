package id.kabar.orders.order;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@WholeService
class OrderPaymentsIT {

  @Autowired Shop shop;

  @Test
  void paymentDoesNotWriteTheItemsAgain() {
    String id = shop.placeOrder();
    // A json column keeps these spaces until it is written again.
    String items = "[ { \"name\": \"Kopi\", \"quantity\": 1, \"unitAmount\": 0 } ]";
    shop.sql().update("update orders set items = ?::json where id = ?::uuid", items, id);

    assertThat(shop.pay(id).status()).isEqualTo(200);

    assertThat(
            shop.sql()
                .queryForObject("select items from orders where id = ?::uuid", String.class, id))
        .isEqualTo(items);
  }

  @Test
  void payingAnOrderAppendsOneEvent() {
    String email = "o'brien+😀é@exämple.com";
    String id = shop.placeOrder(email);

    Response paid = shop.pay(id);

    assertThat(paid.status()).isEqualTo(200);
    assertThat(paid.text("status")).isEqualTo("PAID");
    assertThat(paid.text("customerEmail")).isEqualTo(email);
    Map<String, Object> event = eventOf(id);
    assertThat(event).containsEntry("event_type", "OrderPaid").containsEntry("attempts", 0);
    assertThat(event.get("headers").toString()).contains("\"ce_id\":\"" + event.get("id") + '"');
    assertThat(event.get("payload"))
        .hasToString(
            """
            {"eventId":"%s","orderId":"%s","customerEmail":"o'brien+😀é@xn--exmple-cua.com",\
            "totalAmount":15000000,"currency":"IDR","paidAt":"%s"}\
            """
                .formatted(event.get("id"), id, paid.text("paidAt")));
  }

  @Test
  void theEventHasTheNormalizedValuesOfTheOrder() {
    String order =
        """
        {"customerEmail": "\\u00a0ani@example.com ", "totalAmount": 1.5e5, "currency": "idr",
         "customerLocale": "id", "customerName": "Ani"}
        """;
    Response placed = shop.post("/orders", order);

    shop.pay(placed.text("id"));

    assertThat(placed.text("customerName")).isEqualTo("Ani");
    assertThat(shop.payloadOf(placed.text("id")))
        .contains(
            "\"customerEmail\":\"ani@example.com\",\"totalAmount\":150000,\"currency\":\"IDR\"")
        .endsWith(",\"customerLocale\":\"id\",\"customerName\":\"Ani\"}");
  }

  @Test
  void theEventCarriesTheTraceOfThePayment() {
    String id = shop.placeOrder();
    String trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-";
    String customer = "who=ani@example.com";

    shop.pay(
        id,
        "traceparent",
        trace + "00f067aa0ba902b7-01",
        "tracestate",
        customer,
        "baggage",
        customer);

    assertThat(eventOf(id).get("headers").toString())
        .contains("\"traceparent\":\"" + trace)
        .doesNotContain("ani");
  }

  @Test
  void aPaidOrCancelledOrderRejectsChangesAndReturnsItsStatus() {
    String paid = shop.placeOrder();
    String paidAt = shop.pay(paid).text("paidAt");
    String cancelled = shop.placeOrder();
    shop.cancel(cancelled);

    Response again = shop.pay(paid);
    assertThat(again.status()).isEqualTo(409);
    assertThat(again.type()).isEqualTo("order-already-paid");
    assertThat(again.text("paidAt")).isEqualTo(paidAt);
    assertThat(again.text("detail")).contains("has been PAID since " + paidAt);
    assertThat(shop.cancel(cancelled).type()).isEqualTo("order-already-cancelled");
    assertThat(shop.pay(cancelled).type()).isEqualTo("order-not-pending");
    assertThat(shop.cancel(paid).type()).isEqualTo("order-not-pending");
    assertThat(shop.statusOf(paid)).isEqualTo("PAID");
    assertThat(shop.eventsOf(paid)).isEqualTo(1);
    assertThat(shop.eventsOf(cancelled)).isZero();
  }

  @Test
  void fiftyPaymentsOfOneOrderAtOnceAreOnePayment() throws Exception {
    String id = shop.placeOrder();

    List<Response> responses = Shop.atOnce(50, () -> shop.pay(id));

    assertThat(responses.stream().filter(response -> response.status() == 200)).hasSize(1);
    assertThat(responses.stream().filter(response -> response.status() == 409)).hasSize(49);
    assertThat(shop.eventsOf(id)).isEqualTo(1);
  }

  @Test
  void aCommitThatFailsAfterTheEventWasWrittenLeavesNeither() {
    String id = shop.placeOrder();
    shop.sql()
        .execute(
            """
            create function reject_commit() returns trigger language plpgsql as
              $$ begin raise exception 'rejected at commit'; end $$;
            create constraint trigger reject_commit after insert on outbox_event
              deferrable initially deferred
              for each row when (new.aggregate_id = '%s') execute function reject_commit();
            """
                .formatted(id));
    try {
      Response failed = shop.pay(id);

      assertThat(failed.status()).isEqualTo(500);
      assertThat(failed.type()).isEqualTo("internal-error");
      assertThat(failed.body()).doesNotContain("rejected at commit");
      assertThat(shop.statusOf(id)).isEqualTo("PENDING");
      assertThat(shop.eventsOf(id)).isZero();
    } finally {
      shop.sql().execute("drop function reject_commit cascade");
    }
    assertThat(shop.pay(id).status()).isEqualTo(200);
  }

  @Test
  void aPaymentWhoseEventItsTopicWouldRejectIsNotCommitted() {
    String id = shop.placeOrder();
    shop.sql()
        .update("update orders set customer_name = repeat('x', 1000000) where id = ?::uuid", id);

    Response rejected = shop.pay(id);

    assertThat(rejected.status()).isEqualTo(422);
    assertThat(rejected.type()).isEqualTo("event-too-large");
    assertThat(rejected.text("detail")).contains("the limit is 921600");
    assertThat(shop.post("/orders/" + id + "/pay", "", "Idempotency-Key", id).status())
        .isEqualTo(422);
    assertThat(shop.statusOf(id)).isEqualTo("PENDING");
    assertThat(shop.eventsOf(id)).isZero();
    assertThat(shop.get("/rejected-reports?orderNumber=" + id).text("reports/0/attempts"))
        .isEqualTo("2");
  }

  private Map<String, Object> eventOf(String id) {
    return shop.sql().queryForMap("select * from outbox_event where aggregate_id = ?", id);
  }
}
