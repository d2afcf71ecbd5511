package id.kabar.orders.order;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import id.kabar.orders.order.history.OrderEvents;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@WholeService
@Tag("slow")
@Tag("sql")
class OrderFollowUpsIT {

  @Autowired Shop shop;
  @Autowired OrderEvents events;

  private final String number = UUID.randomUUID().toString();
  private String id;

  @BeforeEach
  void payAnOrder() {
    id =
        post(
                "/payments",
                "{'orderNumber': '%s', 'customerEmail': 'ani@example.com', 'totalAmount': 100, 'data': {'z': 1.50, 'a': 2}}"
                    .formatted(number))
            .text("id");
  }

  @Test
  void concurrentRefundsNeverExceedThePaymentAndStayInOrder() throws Exception {
    List<Response> responses = Shop.atOnce(10, () -> refund(UUID.randomUUID().toString(), 30));

    assertThat(responses)
        .filteredOn(it -> it.status() != 201)
        .hasSize(7)
        .extracting(Response::type)
        .containsOnly("refund-exceeds-payment");
    assertThat(refund("rest", 11).text("refundableAmount")).isEqualTo("10");
    assertThat(refund("rest", 10).status()).isEqualTo(201);
    assertThat(inOutbox("sequence")).containsExactly(null, "2", "3", "4", "5");
    assertThat(inOutbox("previousEventId").subList(1, 5))
        .isEqualTo(inOutbox("eventId").subList(0, 4));
    assertThat(shop.get("/orders/" + id).text("refundedAmount")).isEqualTo("100");
    assertThat(shop.statusOf(id)).isEqualTo("PAID");
  }

  @Test
  void refundIsRecordedOncePerReference() throws Exception {
    List<Response> responses = Shop.atOnce(10, () -> refund("RF-1", 100));

    assertThat(responses).extracting(Response::status).containsOnly(200, 201).containsOnlyOnce(201);
    assertThat(responses.stream().map(Response::body).distinct()).hasSize(1);
    assertThat(refund("RF-1", 99).type()).isEqualTo("reference-reused");
    assertThat(shop.eventsOf(id)).isEqualTo(2);
  }

  @Test
  void shipmentIsRecordedOnceByIdOrByNumber() {
    String body = "{'orderNumber': '%s', 'reference': 'PKG-1', 'carrier': 'JNE'}".formatted(number);

    assertThat(post("/shipments", body).status()).isEqualTo(201);
    assertThat(post("/orders/" + id + "/shipments", body).status()).isEqualTo(200);
    assertThat(post("/shipments", body.replace("JNE", "DHL")).fieldsAtFault())
        .containsExactly("carrier");
    assertThat(post("/shipments", body.replace(number, "other")).type())
        .isEqualTo("order-not-found");
    assertThat(post("/orders/" + id + "/shipments", body.replace(number, "other")).fieldsAtFault())
        .containsExactly("orderNumber");
    assertThat(shop.eventsOf(id)).isEqualTo(2);
  }

  @Test
  void trackingThatIsAddedLaterIsOneUpdate() throws Exception {
    String path = "/orders/" + id + "/shipments";
    String untracked =
        "{'reference': '1', 'carrier': 'JNE', 'data': {'deliveryAddress': 'Locker 7'}}";
    post(path, untracked);
    assertThat(
            post(path, "{'reference': '1', 'carrier': 'DHL', 'trackingNumber': 'T'}")
                .fieldsAtFault())
        .containsExactly("carrier");

    List<Response> responses =
        Shop.atOnce(5, () -> post(path, "{'reference': '1', 'trackingNumber': 'T'}"));

    assertThat(responses).extracting(Response::status).containsOnly(200, 201).containsOnlyOnce(201);
    assertThat(post(path, untracked).body())
        .isEqualTo(responses.getFirst().body())
        .contains("JNE", "Locker 7");
    assertThat(post(path, "{'reference': '1', 'trackingNumber': 'U'}").type())
        .isEqualTo("reference-reused");
    assertThat(inOutbox("trackingNumber")).containsExactly(null, null, "T");
  }

  @Test
  void eventsAreListedWithOrWithoutContentOrOneAtATime() {
    String events = "/orders/" + id + "/events";
    post("/orders/" + id + "/shipments", "{'reference': '1', 'data': {'box': 'Locker 7'}}");
    post("/orders/" + id + "/shipments", "{'reference': '1', 'trackingNumber': 'T'}");
    post("/orders/" + id + "/refunds", "{'reference': '1', 'amount': 1, 'data': {'box': 'Card'}}");
    post(
        "/emails",
        "{'kind': 'note', 'key': '%1$s', 'orderNumber': '%1$s', 'data': {'box': 'Note'}}"
            .formatted(number));

    assertThat(shop.get(events).json().findValuesAsString("box"))
        .containsExactly("Locker 7", "Locker 7", "Card", "Note");
    assertThat(shop.get(events).json().findValues("z")).hasSize(5);
    Response brief = shop.get(events + "?content=false");
    assertThat(brief.json().findValuesAsString("customerEmail"))
        .hasSize(5)
        .containsOnly("ani@example.com");
    assertThat(brief.body()).doesNotContain("box", "\"z\"");
    assertThat(shop.get(events + "?sequence=4").json().get("events"))
        .containsExactly(shop.get(events).json().get("events").get(3));
    assertThat(shop.get(events + "?sequence=6").json().get("events")).isEmpty();
    assertThat(shop.get(events + "?sequence=x").status()).isEqualTo(400);
  }

  @Test
  void reportOfAnotherStoresCustomerIsRejected() {
    String report = "{'orderNumber': '%s', 'reference': '1', 'customerEmail': '%s'%s}";

    assertThat(shop.report("/shipments", report, number, "budi@example.com", "").type())
        .isEqualTo("customer-mismatch");
    assertThat(shop.report("/refunds", report, number, "budi@example.com", ", 'amount': 1").type())
        .isEqualTo("customer-mismatch");
    assertThat(shop.eventsOf(id)).isOne();
    assertThat(shop.report("/shipments", report, number, "ANI@example.com", "").status())
        .isEqualTo(201);
  }

  @Test
  void reportWithTheIdOfOneOrderAndAnotherNumberIsInvalid() {
    Response rejected =
        post("/orders/" + id + "/shipments", "{'orderNumber': 'other', 'reference': '1'}");

    assertThat(rejected.status()).isEqualTo(400);
    assertThat(rejected.type()).isEqualTo("invalid-request");
    assertThat(rejected.fieldsAtFault()).containsExactly("orderNumber");
    assertThat(rejected.body()).contains("is not the number of order " + id);
    assertThat(shop.eventsOf(id)).isOne();
  }

  @Test
  void requiresAPaidOrder() {
    id = shop.placeOrder();

    assertThat(List.of(refund("1", 1), ship()))
        .extracting(Response::type)
        .containsOnly("order-not-paid");
    assertThat(shop.eventsOf(id)).isZero();
  }

  @Test
  void eventsAreRebuiltByteForByte() {
    ship();
    refund("1", 10);

    assertThat(
            shop.sql()
                .queryForList(
                    "select id, event_type, payload::text from outbox_event where aggregate_id = ?",
                    id))
        .hasSize(3)
        .allSatisfy(
            row ->
                assertThat(
                        events
                            .rebuild(
                                UUID.fromString(id),
                                (UUID) row.get("id"),
                                (String) row.get("event_type"))
                            .orElseThrow()
                            .payload())
                    .isEqualTo(row.get("payload")));
  }

  @Test
  void eachEventHasItsOwnPublicationState() {
    shop.sql().update("delete from outbox_event where aggregate_id = ?", id);
    ship();

    assertThat(shop.get("/orders/" + id + "/events").json().findValuesAsString("state"))
        .containsExactly("PUBLISHED", "WAITING");
    assertThat(shop.get("/orders/" + id + "/event").text("state")).isEqualTo("PUBLISHED");
  }

  @Test
  void refundsAPaymentWhoseEventIdWasNotStored() {
    shop.sql().update("update orders set payment_event_id = null where id = ?::uuid", id);
    UUID original = UUID.randomUUID();

    assertThat(refund("1", 10).status()).isEqualTo(201);
    assertThat(inOutbox("previousEventId")).containsExactly(null, null);
    assertThat(events.rebuild(UUID.fromString(id), original, "OrderPaid").orElseThrow().payload())
        .contains(original.toString());
  }

  private List<String> inOutbox(String field) {
    return shop.inOutbox(id, field);
  }

  private Response refund(String reference, long amount) {
    return post(
        "/orders/" + id + "/refunds",
        "{'reference': '%s', 'amount': %s, 'reason': 'Two\\nlines'}".formatted(reference, amount));
  }

  private Response ship() {
    return post(
        "/orders/" + id + "/shipments",
        "{'reference': '1', 'trackingUrl': 'https://tracking.example/1'}");
  }

  private Response post(String path, String body) {
    return shop.post(path, body.replace('\'', '"'));
  }
}
