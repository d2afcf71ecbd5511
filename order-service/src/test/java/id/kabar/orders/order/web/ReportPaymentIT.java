package id.kabar.orders.order.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import jakarta.persistence.EntityManagerFactory;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** {@code POST /payments}, and order numbers. */
@WholeService
@Tag("slow")
@Tag("sql")
class ReportPaymentIT {

  @Autowired Shop shop;

  private final String number = "INV/" + UUID.randomUUID();
  private final String plain =
      "{\"orderNumber\": \"%s\", \"customerEmail\": \"ani@example.com\", \"totalAmount\": 500}"
          .formatted(number);
  private final String itemized =
      plain.replace(
          "}",
          """
      , "items": [{"name": "Kopi", "quantity": 2, "unitAmount": 250}], "data": {"weight": 1.50, "gift": null}}
      """);

  /**
   * Requests with a key skip {@link DuplicateQueue} and meet in the database, as those of several
   * instances do.
   */
  @ParameterizedTest
  @ValueSource(strings = {"X-Request-Id", "Idempotency-Key"})
  void fiftyConcurrentReportsAreOnePayment(String header) throws Exception {
    List<Response> responses =
        Shop.atOnce(
            50, () -> shop.post("/payments", itemized, header, UUID.randomUUID().toString()));

    assertThat(responses).extracting(Response::status).containsOnly(200, 201).containsOnlyOnce(201);
    assertThat(responses.stream().map(Response::body).distinct()).hasSize(1);
    assertThat(shop.payloadOf(responses.getFirst().text("id")))
        .contains(number, "\"name\":\"Kopi\"", "{\"weight\":1.50,\"gift\":null}");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void paysThePendingOrderWithTheItemsOfEitherRequest(boolean placedWithItems) {
    String id = shop.post("/orders", placedWithItems ? itemized : plain).text("id");

    assertThat(shop.post("/payments", placedWithItems ? plain : itemized).status()).isEqualTo(201);

    assertThat(shop.statusOf(id)).isEqualTo("PAID");
    assertThat(shop.payloadOf(id)).contains("Kopi");
    assertThat(shop.get("/orders/" + id).text("items/0/name")).isEqualTo("Kopi");
  }

  @Test
  void sizeLimitCoversThePendingOrdersItemsWithThePaymentsData() {
    String item =
        "{\"name\": \"%s\", \"quantity\": 1, \"unitAmount\": 1}".formatted("é".repeat(230));
    String items = String.join(",", Collections.nCopies(500, item));
    Response placed = shop.post("/orders", plain.replace("}", ", \"items\": [" + items + "]}"));
    assertThat(placed.status()).isEqualTo(201);
    String data =
        ", \"customerName\": \"Ani\", \"data\": {\"note\": \"%s\"}}".formatted("x".repeat(30_000));

    Response paid = shop.post("/payments", plain.replace("}", data));

    assertThat(paid.status()).isEqualTo(201);
    assertThat(
            paid.json().get("items").findValues("unitAmount").stream()
                .mapToInt(JsonNode::asInt)
                .sum())
        .isEqualTo(500);
    assertThat(shop.payloadOf(paid.text("id")).getBytes(UTF_8)).hasSizeLessThan(272 * 1024);
  }

  @Test
  void conflictNamesTheDifferences() {
    shop.post("/payments", plain);

    Response conflict =
        shop.post(
            "/payments",
            plain.replace("ani@", "budi@").replace("500}", "5, \"currency\": \"USD\"}"));

    assertThat(conflict.type()).isEqualTo("payment-mismatch");
    assertThat(conflict.fieldsAtFault())
        .containsExactly("customerEmail", "totalAmount", "currency");
    assertThat(conflict.text("detail")).contains("totalAmount is 5, but 500").doesNotContain("@");
    assertThat(shop.post("/payments", plain.replace("ani@", "ANI@")).status()).isEqualTo(200);
  }

  @Test
  void cancelledOrderIsNotChanged() {
    Response cancelled = shop.cancel(shop.post("/orders", plain).text("id"));

    Response conflict = shop.post("/payments", itemized);

    assertThat(conflict.status()).isEqualTo(409);
    assertThat(conflict.text("detail")).contains("is CANCELLED");
    assertThat(shop.get("/orders/" + cancelled.text("id")).body()).isEqualTo(cancelled.body());
  }

  @Test
  void missingNumberIsReportedWithTheOtherErrors() {
    assertThat(shop.post("/payments", "{\"totalAmount\": \"150000.00\"}").fieldsAtFault())
        .containsExactlyInAnyOrder("orderNumber", "customerEmail", "totalAmount");
  }

  @Test
  void numberIsUniqueAndFindsItsOrder() throws Exception {
    List<Response> responses = Shop.atOnce(10, () -> shop.post("/orders", plain));

    assertThat(responses).extracting(Response::status).containsOnly(201, 409).containsOnlyOnce(201);
    String search = "/orders?orderNumber=" + number;
    assertThat(shop.get(search).text("orders/0/orderNumber")).isEqualTo(number);
    for (String other : List.of("x", "&status=PAID", "&customerEmail=budi@example.com")) {
      assertThat(shop.get(search + other).json().get("orders")).isEmpty();
    }
  }

  @Test
  void paymentThatAFailoverLostIsRepeatedWithTheSameEventId() {
    String numbered = shop.post("/payments", plain).text("id");
    String unnumbered = shop.pay(shop.placeOrder()).text("id");
    shop.sql().update("delete from orders where id = ?::uuid", numbered);
    shop.sql()
        .update(
            "update orders set status = 'PENDING', paid_at = null, payment_event_id = null where id = ?::uuid",
            unnumbered);

    String recreated = shop.post("/payments", plain).text("id");
    shop.pay(unnumbered);

    assertThat(eventIds(recreated)).hasSize(1).isEqualTo(eventIds(numbered));
    assertThat(eventIds(unnumbered)).hasSize(2).containsOnly(eventIds(unnumbered).getFirst());
  }

  @Test
  void differenceOfMoreThanAFewStepsIsAcceptedWithAWarning() {
    String body =
        "{'orderNumber': '%s', 'customerEmail': 'ani@example.com', 'currency': 'EUR', 'totalAmount': %s, 'items': [{'name': 'a', 'quantity': 500, 'unitAmount': 8}]}";

    assertThat(shop.report("/payments", body, UUID.randomUUID(), 4490).text("warnings/0/message"))
        .contains("by 490");
    assertThat(shop.report("/payments", body, UUID.randomUUID(), 4005).body())
        .contains("PAID")
        .doesNotContain("warnings");
  }

  @Test
  void fiveHundredItemsNeedNoExtraStatements(@Autowired EntityManagerFactory jpa) {
    String item =
        "{\"name\": \"%s\", \"quantity\": 1, \"unitAmount\": 1}".formatted("é".repeat(235));
    String large =
        plain.replace(
            "}", ", \"data\": {\"a\": 1}, \"items\": " + Collections.nCopies(500, item) + "}");
    shop.pay(shop.placeOrder()); // loads the event id namespace
    Statistics statistics = jpa.unwrap(SessionFactory.class).getStatistics();
    statistics.setStatisticsEnabled(true);
    statistics.clear();

    String id = shop.post("/payments", large).text("id");
    assertThat(statistics.getPrepareStatementCount()).as("lock, select, insert").isEqualTo(3);
    statistics.clear();
    shop.post("/payments", large);
    assertThat(statistics.getPrepareStatementCount()).as("lock, select").isEqualTo(2);
    statistics.clear();
    shop.pay(shop.placeOrder());
    assertThat(statistics.getPrepareStatementCount()).as("insert, select, update").isEqualTo(3);
    assertThat(shop.payloadOf(id).getBytes(UTF_8)).hasSizeBetween(240 * 1024, 272 * 1024);
  }

  private List<String> eventIds(String order) {
    return shop.sql()
        .queryForList(
            "select id::text from outbox_event where aggregate_id = ?", String.class, order);
  }
}
