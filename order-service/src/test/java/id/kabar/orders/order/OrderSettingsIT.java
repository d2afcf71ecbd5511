package id.kabar.orders.order;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;
import tools.jackson.databind.JsonNode;

/** Behavior that is off by default. */
@WholeService
@TestPropertySource(
    properties = {
      "orders.events.addresses=false",
      "orders.events.cancellations=true",
      "orders.default-currency=EUR",
      "orders.idempotency.retention=2h"
    })
@Tag("slow")
class OrderSettingsIT {

  @Autowired Shop shop;

  @Test
  void cancellationPublishesOneEvent() {
    String id = shop.placeOrder();
    shop.cancel(id);
    shop.cancel(id);

    Response listed = shop.get("/orders/" + id + "/events");
    assertThat(listed.text("events/0/type")).isEqualTo("id.kabar.OrderCancelled.v1");
    assertThat(shop.payloadOf(id)).contains(listed.text("events/0/eventId"));
  }

  @Test
  void cancellationFollowsTheConfirmation() {
    Response order = shop.post("/orders", Shop.ORDER.replace("}", ", \"payLater\": true}"));

    shop.cancel(order.text("id"));

    assertThat(shop.inOutbox(order.text("id"), "sequence")).containsExactly("1", "2");
    assertThat(shop.get("/orders/" + order.text("id") + "/events").json().get("events")).hasSize(2);
  }

  @Test
  void cancellationKeepsItsPlaceAmongRequestedEmails() {
    String first = placeNumbered("C-1");
    shop.cancel(first);
    requestEmail("C-1", 1);
    requestEmail("C-1", 2);
    String second = placeNumbered("C-2");
    requestEmail("C-2", 3);
    shop.cancel(second);
    requestEmail("C-2", 4);

    for (String id : List.of(first, second)) {
      JsonNode listed = shop.get("/orders/" + id + "/events").json().get("events");
      assertThat(shop.inOutbox(id, "sequence")).containsExactly("1", "2", "3");
      for (String field : List.of("eventId", "sequence", "occurredAt", "previousEventId")) {
        assertThat(listed.valueStream().map(it -> it.get("data").path(field).asString(null)))
            .containsExactlyElementsOf(shop.inOutbox(id, field));
      }
    }
  }

  private String placeNumbered(String number) {
    return shop.report(
            "/orders",
            "{'orderNumber': '%s', 'customerEmail': 'ani@example.com', 'totalAmount': 9}",
            number)
        .text("id");
  }

  private void requestEmail(String number, int key) {
    shop.report("/emails", "{'kind': 'note', 'key': %s, 'orderNumber': '%s'}", key, number);
  }

  @Test
  void personalFieldsOfAStandaloneEmailAreServedInsteadOfPublished() {
    String id =
        shop.report(
                "/emails",
                "{'kind': 'alone', 'key': 1, 'to': 'private@example.com', 'data': {'a': 'private'}}")
            .text("id");

    assertThat(shop.payloadOf(id)).doesNotContain("private");
    assertThat(shop.get("/emails/" + id + "/customer").text("details/data/a")).isEqualTo("private");
  }

  @Test
  void olderNameOfASettingTakesEffect() {
    String key = UUID.randomUUID().toString();
    shop.post("/orders", Shop.ORDER, "Idempotency-Key", key);

    assertThat(
            shop.sql()
                .queryForObject(
                    "select round(extract(epoch from expires_at - now()) / 3600) from idempotent_answer where key = ?",
                    Integer.class,
                    key))
        .isEqualTo(2);
  }

  @Test
  void orderWithoutACurrencyHasTheConfiguredOne() {
    assertThat(shop.post("/orders", Shop.ORDER).text("currency")).isEqualTo("EUR");
  }

  @Test
  void personalFieldsAreServedInsteadOfPublished() {
    String id =
        shop.post(
                "/payments",
                """
        {"orderNumber": "S-1", "customerEmail": "private@example.com", "totalAmount": 9, "data": {"street": "private"},
         "items": [{"name": "private", "quantity": 1, "unitAmount": 9}]}
        """)
            .text("id");
    String refund =
        shop.post(
                "/refunds",
                """
        {"orderNumber": "S-1", "reference": "1", "amount": 1, "reason": "private"}
        """)
            .text("eventId");

    assertThat(
            shop.database()
                .texts("select payload::text from outbox_event where aggregate_id = '" + id + "'"))
        .hasSize(2)
        .noneMatch(payload -> payload.contains("private"));
    Response fields = shop.get("/orders/" + id + "/customer?eventId=" + refund);
    assertThat(Stream.of("items/0/name", "data/street", "reason").map(fields::text))
        .containsOnly("private");
  }
}
