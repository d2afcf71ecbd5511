package id.kabar.orders.order;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import id.kabar.orders.order.history.OrderEvents;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/**
 * Revisions and cancellations. A report is written as {@code TYPE[:AMOUNT][@REVISION]}, and ends
 * with {@code !} if it has {@code notify: false}.
 */
@WholeService
@Tag("slow")
@Tag("sql")
class OrderChangesIT {

  private static final Pattern REPORT = Pattern.compile("(\\w+)(?::(\\d+))?(?:@(\\d+))?(!)?");

  @Autowired Shop shop;
  @Autowired OrderEvents events;

  private String number = UUID.randomUUID().toString();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          confirm:10@1 confirm:15@2 pay:15@3               | 201 200 201         | PAID 15      | Confirmed:10 Paid:15
          confirm:10 pay:15                                | 201 409             | PENDING 10   | Confirmed:10
          confirm:10 pay:15@0                              | 201 201             | PAID 15      | Confirmed:10 Paid:15
          place:10@1 place:15@3 place:12@2 place:13@3      | 201 200 200 200     | PENDING 15   | ''
          place:10@1 place:10@3 place:12@2                 | 201 200 200         | PENDING 10   | ''
          place:10@1 confirm:15@1                          | 201 201             | PENDING 15   | Confirmed:15
          place:10@2 confirm:15@1                          | 201 201             | PENDING 10   | Confirmed:10
          place:15@5 pay:10@4 refund:15                    | 201 201 201         | PAID 10      | Paid:10 Refunded:10
          place:15@1 pay:10@1 place:15@1 refund:15         | 201 201 200 201     | PAID 10      | Paid:10 Refunded:10
          place:15@1 pay:10@2 place:15@1 refund:15         | 201 201 200 409     | PAID 10      | Paid:10
          pay:10@1 place:15@6 cancel@5                     | 201 200 201         | PAID 10      | Paid:10 PaidCancelled:10
          place:10 cancelById cancel@2 pay:10@2 cancel@2   | 201 200 200 201 200 | PAID 10      | Paid:10
          confirm:10 ship cancel@5 pay:10@4 track          | 201 201 201 201 200 | PAID 10      | Confirmed:10 Shipped:10 Cancelled:10 Paid:10 PaidCancelled:10
          pay:10@1 cancel@3 place:15@2 refund:15           | 201 201 200 201     | PAID 10      | Paid:10 PaidCancelled:10 Refunded:10
          pay:10@2 place:15@1 refund:15                    | 201 200 409         | PAID 10      | Paid:10
          pay:10@1 pay:15@1 refund:16 refund:15            | 201 200 409 201     | PAID 10      | Paid:10 Refunded:10
          pay:10 confirm:15@2 place:5@3 refund:15          | 201 200 200 201     | PAID 10      | Paid:10 Refunded:10
          cancel place:10 cancel cancel pay:10             | 404 201 201 200 409 | CANCELLED 10 | Cancelled:10
          place:10 cancel! cancel                          | 201 201 200         | CANCELLED 10 | ''
          place:10@2 cancel@1                              | 201 201             | CANCELLED 10 | Cancelled:10
          confirm:10@2 cancel@1                            | 201 200             | PENDING 10   | Confirmed:10
          confirm:10@2 cancel@1 cancel                     | 201 200 201         | CANCELLED 10 | Confirmed:10 Cancelled:10
          confirm:10@1 place:15@4 cancel@3                 | 201 200 201         | CANCELLED 15 | Confirmed:10 Cancelled:15
          place:10 cancel@2! pay:10@1                      | 201 201 201         | PAID 10      | Paid:10
          pay:10@1 cancel@1 pay:10@1 cancel@2 refund:10    | 201 201 200 200 201 | PAID 10      | Paid:10 PaidCancelled:10 Refunded:10
          pay:10! cancel ship track                        | 201 201 201 201     | PAID 10      | PaidCancelled:10 Shipped:10 TrackingAdded:10
          pay:10@2 cancel@1                                | 201 200             | PAID 10      | Paid:10
          place:10 cancel@2 pay:10@2 cancel@2 cancel       | 201 201 201 200 200 | PAID 10      | Cancelled:10 Paid:10
          place:10 cancel@2 pay:10@1 cancel@2 ship         | 201 201 201 200 201 | PAID 10      | Cancelled:10 Paid:10 PaidCancelled:10 Shipped:10
          confirm:10 cancel@2 pay:15@3 cancel@3            | 201 201 201 201     | PAID 15      | Confirmed:10 Cancelled:10 Paid:15 PaidCancelled:15
          place:10@1 cancel@1 confirm:10@1 place:15@2      | 201 201 200 200     | CANCELLED 15 | Cancelled:10
          place:10 cancel@2 confirm:10@3 cancel@2 ship     | 201 201 201 200 201 | PENDING 10   | Cancelled:10 Confirmed:10 Shipped:10
          confirm:10 cancel@2 confirm:10@3 cancel@4        | 201 201 200 201     | CANCELLED 10 | Confirmed:10 Cancelled:10
          confirm:10 ship cancel track                     | 201 201 201 200     | CANCELLED 10 | Confirmed:10 Shipped:10 Cancelled:10
          pay:10 ship cancel! track                        | 201 201 201 200     | PAID 10      | Paid:10 Shipped:10
          place:10 cancelById payById payById@1 cancelById | 201 200 409 200 409 | PAID 10      | Paid:10
          confirm:10@2 cancelById@1                        | 201 200             | PENDING 10   | Confirmed:10
          """)
  void reportsCauseTheirEventsOnce(String reports, String statuses, String state, String emails) {
    assertThat(String.join(" ", reportAll(reports))).isEqualTo(statuses);

    String id = id();
    Response order = shop.get("/orders/" + id);
    assertThat(order.text("status") + " " + order.text("totalAmount")).isEqualTo(state);
    assertThat(
            String.join(
                " ",
                inOutbox("replace(event_type, 'Order', '') || ':' || (payload ->> 'totalAmount')")))
        .isEqualTo(emails);
    assertThat(inOutbox("coalesce(payload ->> 'sequence', '1')"))
        .isEqualTo(inOutbox("row_number() over (order by position)"));
    assertThat(shop.inOutbox(id, "previousEventId"))
        .isEqualTo(inOutbox("lag(id) over (order by position)"));
    assertThat(activity().get("events").valueStream().map(it -> it.get("eventId").asString()))
        .isEqualTo(inOutbox("id"));
  }

  /** The order applies the rule in Java. The export and the erasure apply it in SQL. */
  @ParameterizedTest
  @CsvSource({
    "pay:10, false",
    "place:10 cancelById, true",
    "pay:10@1 cancel@2 cancel@3 place:15@4, true",
    "pay:10@2 cancel@1, false",
    "place:10 cancel@2 pay:10@3, false",
    "place:10 cancel@2 pay:10@3 cancel@4, true"
  })
  void orderExportAndErasureAgreeOnTheCancellation(String reports, boolean cancelled) {
    reportAll(reports);
    String request = "{\"address\": \"" + number + "@example.com\"%s}";

    Response export =
        shop.post("/erasures/export", request.formatted(", \"list\": \"orders\""), Shop.operator());
    Response preview = shop.post("/erasures/preview", request.formatted(""), Shop.operator());

    Optional<Instant> ofOrder = cancelledAt(shop.get("/orders/" + id()).json());
    assertThat(ofOrder.isPresent()).isEqualTo(cancelled);
    assertThat(cancelledAt(export.json().requiredAt("/entries/0"))).isEqualTo(ofOrder);
    assertThat(preview.json().required("unfinished")).hasSize(cancelled ? 0 : 1);
  }

  private static Optional<Instant> cancelledAt(JsonNode order) {
    return Optional.ofNullable(order.path("cancelledAt").stringValue(null)).map(Instant::parse);
  }

  @Test
  void eventsAreRebuiltByteForByteAfterAReopeningAndARaisedTotal() {
    reportAll("place:10 cancel@2 pay:10@3 place:15@4 cancel@5 refund:15 place:20@6");
    List<String> ids = inOutbox("id");
    List<String> types = inOutbox("event_type");

    assertThat(ids)
        .map(
            it ->
                events
                    .rebuild(UUID.fromString(id()), UUID.fromString(it), types.get(ids.indexOf(it)))
                    .orElseThrow()
                    .payload())
        .hasSize(4)
        .isEqualTo(inOutbox("payload"));
    assertThat(shop.inOutbox(id(), "revisedAmount")).endsWith("15");
    assertThat(shop.inOutbox(id(), "cancelledAt"))
        .containsExactly("2026-01-02T03:04:05Z", null, "2026-01-02T03:04:05Z", null);
    assertThat(activity().get("changes").findValuesAsString("type"))
        .containsExactly(
            "CANCELLED", "REOPENED", "REVISED_AFTER_PAYMENT", "CANCELLED", "REVISED_AFTER_PAYMENT");
  }

  @ParameterizedTest
  @CsvSource({
    "pay:10 refund:10 cancel, 0",
    "pay:0 cancel, 0",
    "pay:10 refund:4 cancel cancel, 6",
    "pay:10@1 place:15@2 refund:10 cancel@3, 5"
  })
  void cancellationStatesWhatIsLeftToRefund(String reports, String left) {
    reportAll(reports);

    assertThat(shop.inOutbox(id(), "refundableAmount")).containsOnlyOnce(left).endsWith(left);
  }

  @ParameterizedTest
  @CsvSource({"3, 15", "10,"})
  void refundIsMeasuredAgainstTheRaisedTotalUnlessTheEditWasUndone(int total, String revised) {
    reportAll("pay:10@1 place:15@2 place:" + total + "@3 refund:10");

    assertThat(shop.inOutbox(id(), "revisedAmount")).containsExactly(null, revised);
  }

  @ParameterizedTest
  @CsvSource({
    "place:10@5 cancel@3 pay:10@4,     PAID",
    "place:10@5 cancel@4 pay:10@3,     PAID cancelled",
    "cancel@1 cancel@3 pay:10@2,       PAID cancelled",
    "confirm:10@5 cancel@3 pay:10@2,   PAID cancelled",
    "place:10@5 cancel@3 confirm:10@4, PENDING",
    "place:10@5 cancel@3 confirm:10@2, CANCELLED cancelled"
  })
  void orderOfArrivalDoesNotChangeWhetherAnOrderEndsPaidOrCancelled(String reports, String end) {
    List<String> all = List.of(reports.split(" ", -1));
    for (String arrival : List.of("012", "021", "102", "120", "201", "210")) {
      number = UUID.randomUUID().toString();
      report("place:10@0");
      arrival.chars().forEach(index -> report(all.get(index - '0')));

      JsonNode order = shop.get("/orders/" + id()).json();
      assertThat(
              order.get("status").asString()
                  + (order.hasNonNull("cancelledAt") ? " cancelled" : ""))
          .as(arrival)
          .isEqualTo(end);
    }
  }

  @ParameterizedTest
  @CsvSource({"2026-01-02T00:00:00Z, 0", "2026-02-01T00:00:00Z, 1"})
  void paymentOverADayAfterTheFirstHasAWarning(String paidAt, int warnings) {
    order("/payments", "'totalAmount': 10, 'paidAt': '2026-01-01T00:00:00Z'");

    Response again = order("/payments", "'totalAmount': 10, 'paidAt': '" + paidAt + "'");

    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json().path("warnings").findValuesAsString("field"))
        .hasSize(warnings)
        .isSubsetOf("paidAt");
    assertThat(shop.eventsOf(id())).isOne();
  }

  @Test
  void concurrentCancellationsOfAPaidOrderAreOne() throws Exception {
    report("pay:10@1");

    assertThat(Shop.atOnce(8, () -> report("cancel@2")))
        .extracting(Response::status)
        .containsOnly(200, 201)
        .containsOnlyOnce(201);
  }

  @Test
  void revisionRemovesWhatItOmitsButAPaymentKeepsTheData() {
    report("place:10@1");
    Response revised = order("/orders", "'totalAmount': 10, 'revision': 2");
    assertThat(revised.body()).doesNotContain("Item", "Street");

    report("place:10@3");
    assertThat(order("/payments", "'totalAmount': 15, 'revision': 3").body())
        .contains("Street")
        .doesNotContain("Item");
  }

  @Test
  void cancellationFromBeforeThePaymentHasAWarningAlsoIfThePaidOrderIsCancelled() {
    reportAll("pay:10@3 cancel@4");

    assertThat(report("cancel@2").text("warnings/0/field")).isEqualTo("revision");
    assertThat(report("cancel@4").text("warnings/0/field")).isEmpty();
  }

  @Test
  void onlyARevisionThatChangesSomethingIsInTheHistory() {
    reportAll("confirm:10@1 confirm:10@2 confirm:15@3 confirm:15@4");
    assertThat(report("confirm:15@4").text("warnings/0/field")).isEmpty();
    assertThat(report("confirm:10@4").text("warnings/0/field")).isEqualTo("revision");
    report("pay:15@5");

    assertThat(activity().get("changes"))
        .singleElement()
        .asString()
        .contains("\"revision\":3,\"previousAmount\":10,\"totalAmount\":15");
    assertThat(activity().at("/events/0/data/orderedAt").asString())
        .isEqualTo("2026-01-01T00:00:00Z");
  }

  @Test
  void withheldItemsComeWithTheAmountsThatTheyAddUpTo() {
    order("/orders", "'totalAmount': 10, 'shippingAmount': 2, 'payLater': true");
    report("place:15@2");
    String path = "/orders/" + id() + "/customer?eventId=";

    assertThat(shop.get(path + inOutbox("id").getFirst()).body())
        .contains("\"unitAmount\":15", "\"totalAmount\":15", "\"shippingAmount\":null");
    assertThat(shop.get(path + UUID.randomUUID()).body())
        .contains("Street")
        .doesNotContain("Amount");
  }

  @Test
  void revisionDoesNotRefillAnErasedOrder() {
    report("confirm:10@1");
    shop.post("/erasures", "{\"address\": \"" + number + "@example.com\"}", Shop.operator());

    assertThat(reportAll("confirm:15@2 cancel@3 pay:20@4 cancel@5"))
        .containsExactly("200", "201", "201", "201");
    assertThat(List.of("Item ", "Street ", "Name "))
        .flatMap(it -> shop.database().columnsWith(it + number))
        .isEmpty();
  }

  @Test
  void revisionDoesNotExcuseAnotherCustomerOrCurrency() {
    report("place:10@1");
    String other = "{'orderNumber': '%s', 'revision': 2, 'customerEmail': 'budi@example.com'%s}";

    assertThat(List.of("/orders", "/payments"))
        .allSatisfy(
            path ->
                assertThat(
                        shop.report(path, other, number, ", 'totalAmount': 15, 'currency': 'EUR'")
                            .fieldsAtFault())
                    .containsExactly("customerEmail", "currency"));
    assertThat(shop.report("/cancellations", other, number, "").type())
        .isEqualTo("customer-mismatch");
    assertThat(activity().get("rejectedReports").findValuesAsString("kind"))
        .contains("cancellation");
    assertThat(shop.get("/orders/" + id()).text("revision")).isEqualTo("1");
  }

  @Test
  void listShowsTheChangesOfEachOrder() {
    reportAll("pay:10 cancel@7");
    String customer = number + "@example.com";
    shop.pay(shop.placeOrder(customer));
    shop.placeOrder(customer);

    assertThat(shop.get("/orders?customerEmail=" + customer).json().get("orders"))
        .map(it -> it.get("revision") + " " + it.get("cancelledAt"))
        .containsExactly("null null", "null null", "7 \"2026-01-02T03:04:05Z\"");
  }

  @Test
  void invalidRevisionIsRejectedWithItsRule() {
    assertThat(
            order("/orders", "'totalAmount': 1, 'revision': '2026-01-01'").text("errors/0/message"))
        .contains("modification time");
    assertThat(shop.report("/cancellations", "{'revision': -1}").fieldsAtFault())
        .containsExactlyInAnyOrder("orderNumber", "revision");
    assertThat(shop.report("/orders", Shop.ORDER.replace("}", ", 'revision': 1}")).fieldsAtFault())
        .containsExactly("orderNumber");
  }

  private List<String> reportAll(String reports) {
    return Stream.of(reports.split(" ", -1))
        .map(it -> String.valueOf(report(it).status()))
        .toList();
  }

  private Response report(String text) {
    MatchResult report = REPORT.matcher(text).results().findFirst().orElseThrow();
    String amount = report.group(2);
    String options = "'revision': " + report.group(3) + ", 'notify': " + (report.group(4) == null);
    String content =
        options
            + ", 'totalAmount': %s, 'customerName': 'Name #', 'data': {'deliveryAddress': 'Street #', 'kg': 1.50}, 'items': [{'name': 'Item #', 'quantity': 1, 'unitAmount': %s}]"
                .formatted(amount, amount);
    return switch (report.group(1)) {
      case "place" -> order("/orders", content);
      case "confirm" ->
          order("/orders", content + ", 'payLater': true, 'orderedAt': '2026-01-01T00:00:00Z'");
      case "pay" -> order("/payments", content);
      case "payById" -> order("/orders/" + id() + "/pay", options);
      case "cancel" -> order("/cancellations", options + ", 'cancelledAt': '2026-01-02T03:04:05Z'");
      case "cancelById" -> order("/orders/" + id() + "/cancel", options);
      case "refund" -> order("/refunds", "'reference': 'R', 'amount': " + amount);
      case "ship" -> order("/shipments", "'reference': 'P'");
      case "track" -> order("/shipments", "'reference': 'P', 'trackingNumber': 'T'");
      default -> throw new IllegalArgumentException(text);
    };
  }

  private Response order(String path, String fields) {
    return shop.report(
        path,
        ("{'orderNumber': '#', 'customerEmail': '#@example.com', " + fields + "}")
            .replace("#", number));
  }

  private String id() {
    return shop.get("/orders?orderNumber=" + number).text("orders/0/id");
  }

  private JsonNode activity() {
    return shop.get("/orders/" + id() + "/events").json();
  }

  private List<String> inOutbox(String expression) {
    return shop.sql()
        .queryForList(
            "select " + expression + " from outbox_event where aggregate_id = ? order by position",
            String.class,
            id());
  }
}
