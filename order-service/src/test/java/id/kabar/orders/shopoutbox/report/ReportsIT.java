package id.kabar.orders.shopoutbox.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.shopoutbox.report.Outcome.Accepted;
import id.kabar.orders.shopoutbox.report.Outcome.Early;
import id.kabar.orders.shopoutbox.report.Outcome.Rejected;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

@WholeService
@Tag("slow")
@Tag("sql")
class ReportsIT {

  private static final Outcome ACCEPTED = new Accepted(List.of());
  private static final String ORDER =
      "{'orderNumber': '#', 'customerEmail': '#@example.com', 'totalAmount': 100, 'customerName': 'Name #'}";
  private static final String REFUND =
      "{'orderNumber': '#', 'reference': 'R', 'amount': 100, 'reason': 'Reason #', 'customerEmail': '#@example.com'}";
  private static final String SHIPMENT =
      "{'orderNumber': '#', 'reference': 'S', 'trackingNumber': 'Tracking #'}";

  @Autowired Shop shop;
  @Autowired Reports reports;

  private long createdMs = GivenRows.unusedTime();
  private final String number = UUID.randomUUID().toString();

  @Test
  void repeatedRowsChangeNothingAfterACorrectionOrAnErasure() {
    Consumer<Outcome> rows =
        expected ->
            assertThat(
                    List.of(
                        apply(1, "order", ORDER),
                        apply(2, " Payment\n", ORDER),
                        apply(3, "correction", correction("second")),
                        apply(4, "SHIPMENT", SHIPMENT),
                        apply(5, "refund", REFUND)))
                .containsOnly(expected);
    rows.accept(ACCEPTED);
    shop.post("/corrections", json(correction("support")));
    rows.accept(ACCEPTED);
    assertThat(order().get("customerEmail").asString()).startsWith("support");

    String erasure = json("{'address': '#@example.com', 'formerOnly': false}");
    assertThat(shop.post("/erasures", erasure, Shop.operator()).status()).isEqualTo(200);
    rows.accept(
        new Outcome.Accepted(
            List.of("customerEmail was erased at the customer's request, so no email is sent"),
            true));

    assertThat(shop.eventsOf(order().get("id").asString())).isEqualTo(3);
    for (String personal : List.of("#@", "Name #", "Reason #", "Tracking #")) {
      assertThat(shop.database().columnsWith(json(personal))).isEmpty();
    }
    createdMs = System.currentTimeMillis() + 1; // after support's correction
    assertThat(error(apply(6, "correction", correction("new")))).contains("was erased");
  }

  @Test
  void laterRowsMayNameTheOrdersBrand() {
    apply(1, "payment", ORDER.replace("}", ", 'brand': 'tee'}"));

    Map.of("shipment", SHIPMENT, "refund", REFUND, "cancellation", "{'orderNumber': '#'}")
        .forEach(
            (type, body) -> {
              assertThat(error(apply(2, type, body.replace("}", ", 'brand': 'kopi'}"))))
                  .contains("brand is kopi, but tee");
              assertThat(apply(2, type, body.replace("}", ", 'brand': 'tee'}")))
                  .isEqualTo(ACCEPTED);
            });
  }

  @Test
  void correctionIsAppliedOncePerRowAndAddress() {
    apply(1, "payment", ORDER);
    apply(2, "correction", correction("")); // the address that the order has
    apply(3, "correction", correction("b"));
    apply(2, "correction", correction(""));
    assertThat(order().get("customerEmail").asString()).isEqualTo(json("b#@example.com"));

    apply(4, "correction", correction(""));
    assertThat(order().get("customerEmail").asString()).isEqualTo(json("#@example.com"));

    apply(4, "correction", correction("edited"));
    assertThat(order().get("customerEmail").asString()).startsWith("edited");
  }

  @Test
  void newRowReturnsToAReplacedAddress() {
    apply(1, "payment", ORDER);
    apply(2, "correction", correction("b"));
    apply(3, "correction", correction("c"));

    assertThat(apply(4, "correction", correction("b"))).isEqualTo(ACCEPTED);
    assertThat(order().get("customerEmail").asString()).isEqualTo(json("b#@example.com"));
  }

  @Test
  void cancellationWaitsForItsOrderAndFailsWhileTheNumberIsDisputed() {
    String cancellation = "{'orderNumber': '#'}";
    assertThat(
            reports.apply(
                "cancellation",
                json(cancellation).getBytes(UTF_8),
                GivenRows.withKey(key(1)),
                Duration.ofHours(1)))
        .isInstanceOf(Outcome.Early.class);
    apply(2, "order", ORDER);
    error(apply(3, "order", ORDER.replace("#@", "other-#@")));
    assertThat(error(apply(1, "cancellation", cancellation))).contains("another customer");

    reports.dismiss(new RowKey(3, createdMs));

    assertThat(apply(1, "cancellation", cancellation)).isEqualTo(ACCEPTED);
    assertThat(order().get("status").asString()).isEqualTo("CANCELLED");
  }

  @Test
  void orderWhosePaymentWasRejectedIsNotCancelledAsUnpaid() {
    apply(1, "order", ORDER);
    error(apply(2, "payment", ORDER.replace("totalAmount", "total")));
    assertThat(error(apply(3, "cancellation", "{'orderNumber': '#'}")))
        .contains("payment of this order was rejected");

    apply(2, "payment", ORDER);

    assertThat(apply(3, "cancellation", "{'orderNumber': '#'}")).isEqualTo(ACCEPTED);
    assertThat(shop.inOutbox(order().get("id").asString(), "paidAt"))
        .hasSize(2)
        .doesNotContainNull();
  }

  @Test
  void orderWithTheNumberOfAnotherIsRejected() {
    apply(1, "order", ORDER);

    assertThat(error(apply(2, "order", ORDER.replace(": 100", ": 101"))))
        .containsOnlyOnce("totalAmount is 101, but 100 is recorded");
    assertThat(kinds()).containsExactly("order");
  }

  @Test
  void rowsThatNameNoCustomerFailWhileTheNumberIsDisputed() {
    apply(1, "payment", ORDER);
    error(apply(2, "payment", ORDER.replace("#@", "other-#@")));

    assertThat(error(apply(3, "shipment", SHIPMENT))).contains("another customer");
    assertThat(error(apply(4, "correction", correction("b")))).contains("another customer");
    assertThat(apply(5, "refund", REFUND)).isEqualTo(ACCEPTED);

    reports.dismiss(new RowKey(2, createdMs));
    assertThat(apply(3, "shipment", SHIPMENT)).isEqualTo(ACCEPTED);
  }

  @Test
  void disputeOutlastsOtherReportsOfItsNumberWhileItsRowIsFailed() {
    apply(1, "order", ORDER);
    error(apply(2, "payment", ORDER.replace("#@", "other-#@")));
    error(apply(3, "payment", ORDER.replace(": 100", ": -1")));
    apply(3, "payment", ORDER);

    assertThat(error(apply(4, "shipment", SHIPMENT))).contains("another customer");
  }

  @Test
  void refundWaitsForThePaymentThatACancellationHasOvertaken() {
    apply(1, "order", ORDER);
    apply(2, "cancellation", "{'orderNumber': '#', 'revision': 2}");

    assertThat(apply(3, "refund", REFUND)).isInstanceOf(Outcome.Early.class);
  }

  @Test
  void reportWaitsOnlyForAnOrderThatCanStillBePaid() {
    assertThat(apply(1, "correction", correction("b"))).isInstanceOf(Early.class);
    assertThat(apply(2, "shipment", SHIPMENT)).isInstanceOf(Early.class);
    apply(3, "order", ORDER);
    assertThat(apply(4, "refund", REFUND)).isInstanceOf(Early.class);
    assertThat(kinds()).isEmpty();

    assertThat(
            error(reports.apply("refund", bytes(REFUND), GivenRows.withKey(key(4)), Duration.ZERO)))
        .contains("PENDING");
    shop.cancel(order().get("id").asString());
    assertThat(error(apply(2, "shipment", SHIPMENT))).contains("CANCELLED");
    assertThat(kinds()).containsExactly("shipment", "refund");
  }

  @Test
  void errorNamesAPayloadThatWasEncodedTwice() {
    String twice = "'" + ORDER.replace("'", "\\'") + "'";

    assertThat(error(apply(1, "payment", twice))).contains("encoded twice").doesNotContain(number);
    assertThat(shop.post("/payments", json(twice)).text("detail")).contains("encoded twice");
  }

  @Test
  void errorsAndWarningsAreThoseOfTheApi() {
    for (String body :
        List.of(
            "",
            " ",
            "null",
            "[]",
            ORDER + "x",
            "{'orderNumber': '#', 'a': 1,,",
            "{'orderNumber': '#', 'orderNumber': '#'}",
            "{'totalAmount': 1e99999999999}",
            "{'totalAmount': -1, 'order_number': '#'}",
            ORDER + " ".repeat(reports.maxBytesWithoutFiles()))) {
      JsonNode problem =
          shop.post("/payments", json(body), body.isEmpty() ? contentType() : new String[0]).json();
      String error = error(apply(1, "payment", body));

      assertThat(error).startsWith(problem.get("detail").asString());
      for (JsonNode field : problem.path("errors")) {
        assertThat(error)
            .contains(field.get("field").asString() + " " + field.get("message").asString());
      }
    }
    assertThat(error(reports.apply("order", null, GivenRows.withKey(key(1)), Duration.ofHours(1))))
        .contains("a JSON object");
    assertThat(error(apply(1, "order", Shop.ORDER))).endsWith("orderNumber is required");
    assertThat(((Accepted) apply(1, "payment", ORDER.replace("Name #", "A\\nB"))).warnings())
        .singleElement()
        .asString()
        .startsWith("customerName had line breaks");
  }

  @Test
  void rejectedReportFollowsItsRowThroughEveryFix() {
    assertThat(error(apply(1, "paid", ORDER)))
        .endsWith(
            "type must be one of cancellation, correction, email, order, payment, refund, shipment");
    assertThat(kinds()).containsExactly("unknown");

    apply(1, "correction", ORDER);
    apply(1, "correction", ORDER);
    assertThat(kinds()).containsExactly("correction");
    assertThat(open().findValuesAsString("attempts")).containsExactly("2");

    assertThat(apply(1, "payment", ORDER.replace("'#'", "'other-#'"))).isEqualTo(ACCEPTED);
    assertThat(kinds()).isEmpty();
  }

  @Test
  void sharedReportStaysOpenUntilItsLastRowIsFixedOrDismissed() {
    apply(1, "paid", ORDER);
    apply(2, "paid", ORDER);

    apply(1, "payment", ORDER);
    assertThat(kinds()).containsExactly("unknown");

    reports.dismiss(new RowKey(2, createdMs));
    assertThat(kinds()).isEmpty();
  }

  @Test
  void rowsAndRequestsResolveEachOther() {
    String payLater = ORDER.replace("}", ", 'payLater': true}");
    apply(1, "order", payLater.replace(": 100", ": -1"));
    shop.post("/payments", json(ORDER.replace(": 100", ": -1")));
    assertThat(kinds()).containsExactly("payment", "confirmation");

    shop.post("/orders", json(payLater));
    apply(2, "payment", ORDER);
    assertThat(kinds()).isEmpty();
  }

  @Test
  void readsTheOrderNumberAsTheApiDoes() {
    assertThat(reports.orderNumberOf(bytes("{'data': {'orderNumber': 1}, 'orderNumber': 42,,")))
        .isEqualTo("42");
    assertThat(reports.orderNumberOf(bytes("{'orderNumber': ' A '}"))).isEqualTo("A");
    assertThat(reports.orderNumberOf(null)).isNull();
  }

  private Outcome apply(int row, String type, String body) {
    return reports.apply(type, bytes(body), GivenRows.withKey(key(row)), Duration.ofHours(1));
  }

  private String key(int row) {
    return row + "@" + createdMs;
  }

  private static String correction(String prefix) {
    return "{'orderNumber': '#', 'customerEmail': '" + prefix + "#@example.com'}";
  }

  private static String[] contentType() {
    return new String[] {"Content-Type", "application/json"};
  }

  /** Single quotes stand for double quotes, and # for the order number. */
  private String json(String body) {
    return body.replace('\'', '"').replace("#", number);
  }

  private byte[] bytes(String body) {
    return json(body).getBytes(UTF_8);
  }

  private static String error(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Rejected.class);
    return ((Rejected) outcome).error();
  }

  private JsonNode order() {
    return shop.get("/orders?orderNumber=" + number).json().at("/orders/0");
  }

  private JsonNode open() {
    return shop.get("/rejected-reports?orderNumber=" + number).json().get("reports");
  }

  private List<String> kinds() {
    return open().findValuesAsString("kind");
  }
}
