package id.kabar.orders.order;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import id.kabar.orders.order.history.OrderEvents;
import id.kabar.orders.outbox.Outbox;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Orders whose first email is not their receipt. */
@WholeService
@Tag("slow")
@Tag("sql")
class PayLaterIT {

  @Autowired Shop shop;

  private final String number = "INV/" + UUID.randomUUID();

  @Autowired OrderEvents events;

  @Test
  void concurrentRequestsAreOneConfirmation() throws Exception {
    List<Response> responses = Shop.atOnce(10, () -> report("/orders", ", 'payLater': true"));

    assertThat(responses).extracting(Response::status).containsOnly(200, 201).containsOnlyOnce(201);
    assertThat(typesOf(responses.getFirst())).containsExactly("OrderConfirmed");
    assertThat(report("/orders", "").type()).isEqualTo("order-number-taken");
    assertThat(report("/orders", ", 'payLater': true, 'currency': 'EUR'").fieldsAtFault())
        .containsExactly("currency");
  }

  @Test
  void isShippedBeforeItIsPaidAndItsEventsAreRebuiltByteForByte() {
    Response order =
        report(
            "/orders",
            ", 'payLater': true, 'items': [{'name': 'Keju', 'quantity': 0.50, 'unitAmount': 1000}]");
    String id = order.text("id");

    assertThat(ship("").status()).isEqualTo(201);
    assertThat(ship(", 'carrier': 'JNE'").status()).isEqualTo(200);
    assertThat(ship(", 'carrier': 'JNE', 'trackingNumber': 'T'").status()).isEqualTo(201);
    assertThat(refund().type()).isEqualTo("order-not-paid");
    assertThat(report("/payments", ", 'paidAt': '2026-01-02T03:04:05Z'").text("paidAt"))
        .isEqualTo("2026-01-02T03:04:05Z");
    assertThat(refund().status()).isEqualTo(201);

    assertThat(report("/orders", ", 'payLater': true").status()).isEqualTo(200);
    assertThat(typesOf(order))
        .containsExactly(
            "OrderConfirmed", "OrderShipped", "OrderTrackingAdded", "OrderPaid", "OrderRefunded");
    assertThat(shop.inOutbox(id, "sequence")).containsExactly("1", "2", "3", "4", "5");
    assertThat(shop.inOutbox(id, "previousEventId").subList(1, 5))
        .isEqualTo(shop.inOutbox(id, "eventId").subList(0, 4));
    assertThat(
            shop.sql()
                .queryForList(
                    "select id, event_type, payload::text from outbox_event where aggregate_id = ?",
                    id))
        .allSatisfy(
            row ->
                assertThat(
                        events.rebuild(
                            UUID.fromString(id),
                            (UUID) row.get("id"),
                            (String) row.get("event_type")))
                    .map(Outbox.Event::payload)
                    .contains((String) row.get("payload")));
  }

  @Test
  void pendingOrderCanBeConfirmedButAPaidOneNeedsNoConfirmation() {
    Response pending = report("/orders", "");
    assertThat(ship("").type()).isEqualTo("order-not-paid");
    assertThat(report("/orders", ", 'payLater': true").status()).isEqualTo(201);
    assertThat(typesOf(pending)).containsExactly("OrderConfirmed");

    String other =
        "{'orderNumber': '%s-2', 'customerEmail': 'ani@example.com', 'totalAmount': 0, 'payLater': true}";
    Response paid = shop.report("/payments", other, number);
    assertThat(shop.report("/orders", other, number).status()).isEqualTo(200);
    assertThat(typesOf(paid)).containsExactly("OrderPaid");
  }

  @Test
  void paymentAddsToTheData() {
    report(
        "/orders",
        ", 'payLater': true, 'data': {'deliveryAddress': 'Locker 7', 'paymentMethod': 'Invoice'}");

    assertThat(report("/payments", ", 'data': {'paymentMethod': 'Transfer'}").json().get("data"))
        .hasToString("{\"deliveryAddress\":\"Locker 7\",\"paymentMethod\":\"Transfer\"}");
  }

  @Test
  void cancelledOrderIsNotShipped() {
    shop.cancel(report("/orders", ", 'payLater': true").text("id"));

    assertThat(ship("").type()).isEqualTo("order-not-paid");
  }

  @Test
  void paymentFromBeforeGoLiveHasNoEventButCanBeShippedAndRefunded() {
    Response order = report("/payments", ", 'notify': false");

    assertThat(report("/payments", "").status()).isEqualTo(200);
    assertThat(List.of(ship(""), refund())).extracting(Response::status).containsOnly(201);
    assertThat(typesOf(order)).containsExactly("OrderShipped", "OrderRefunded");
    assertThat(shop.get("/orders/" + order.text("id") + "/events").json().get("events")).hasSize(2);
    assertThat(shop.get("/orders/" + order.text("id") + "/event").text("state")).isEqualTo("NONE");
  }

  @Test
  void paymentByIdReadsItsOwnFieldsAndIgnoresAnyOtherBody() {
    String silent = shop.placeOrder();
    String path = "/orders/%s/pay";

    Response paid =
        shop.report(
            path.formatted(silent),
            "{'notify': false, 'paidAt': '2026-01-02T03:04:05Z', 'gateway': 1}");

    assertThat(paid.text("paidAt")).isEqualTo("2026-01-02T03:04:05Z");
    assertThat(shop.eventsOf(silent)).isZero();
    assertThat(typesOf(shop.post(path.formatted(shop.placeOrder()), "a=b")))
        .containsExactly("OrderPaid");
    assertThat(
            shop.report(path.formatted(shop.placeOrder()), "{'paidAt': 1766568600}")
                .text("warnings/0/field"))
        .isEqualTo("paidAt");
  }

  @Test
  void placingAnOrderRejectsTheFieldsOfAPayment() {
    assertThat(
            report("/orders", ", 'notify': false, 'paidAt': '2026-01-02T03:04:05Z'")
                .fieldsAtFault())
        .containsExactly("paidAt", "notify");
  }

  private Response report(String path, String fields) {
    return shop.report(
        path,
        "{'orderNumber': '%s', 'customerEmail': 'ani@example.com', 'totalAmount': 500%s}",
        number,
        fields);
  }

  private Response ship(String fields) {
    return shop.report("/shipments", "{'orderNumber': '%s', 'reference': '1'%s}", number, fields);
  }

  private Response refund() {
    return shop.report(
        "/refunds",
        "{'orderNumber': '%s', 'reference': '1', 'amount': 1, 'items': [{'name': 'Keju', 'quantity': 0.1}]}",
        number);
  }

  private List<String> typesOf(Response order) {
    return shop.sql()
        .queryForList(
            "select event_type from outbox_event where aggregate_id = ? order by position",
            String.class,
            order.text("id"));
  }
}
