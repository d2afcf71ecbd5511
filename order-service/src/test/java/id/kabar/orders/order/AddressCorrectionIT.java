package id.kabar.orders.order;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

@WholeService
@Tag("slow")
@Tag("sql")
class AddressCorrectionIT {

  @Autowired Shop shop;

  private final String number = "INV/" + UUID.randomUUID();
  private final String wrong = "wrong-" + UUID.randomUUID() + "@example.com";
  private final String right = "right-" + UUID.randomUUID() + "@example.com";
  private String id;

  @BeforeEach
  void payWithTheWrongAddress() {
    id = pay(wrong).text("id");
  }

  @Test
  void addressStateRevealsALostCorrectionUntilTheAddressIsConfirmed() {
    String fields =
        "{\"orderNumber\": \"" + UUID.randomUUID() + "\", \"customerEmail\": \"%s@example.com\"%s}";
    String total = ", \"totalAmount\": 1";
    String lost = shop.post("/payments", fields.formatted("ani", total)).text("id");
    JsonNode first = shop.get("/orders/" + lost + "/customer").json().get("addressState");
    shop.post("/corrections", fields.formatted("budi", ""));
    JsonNode corrected = shop.get("/orders/" + lost + "/customer").json().get("addressState");
    assertThat(corrected.get("digest")).isNotEqualTo(first.get("digest"));
    assertThat(shop.get("/corrected-orders").json().get("addresses")).contains(corrected);

    shop.sql().update("update orders set order_number = null where id = ?::uuid", lost);
    String again =
        "/orders/"
            + shop.post("/payments", fields.formatted("Budi", total)).text("id")
            + "/customer";

    assertThat(shop.get(again).json().at("/addressState/digest"))
        .isEqualTo(corrected.get("digest"));
    assertThat(shop.get(again).json().get("addressState").hasNonNull("confirmedAt")).isFalse();
    shop.post("/corrections", fields.formatted("Budi", ""));
    assertThat(Instant.parse(shop.get(again).text("addressState/confirmedAt")))
        .isAfter(corrected.get("confirmedAt").asString());
  }

  @Test
  void laterEventsHaveTheNewAddressAndTheCorrectionIsAuditedOnce() {
    String cursor = shop.get("/corrected-orders").text("nextCursor");

    assertThat(List.of(correct(right), correct(right)))
        .extracting(Response::status)
        .containsExactly(201, 200);

    shop.report(
        "/shipments",
        "{'orderNumber': '%s', 'reference': '1', 'customerEmail': '%s'}",
        number,
        wrong);
    assertThat(shop.inOutbox(id, "customerEmail")).containsExactly(wrong, right);
    assertThat(
            shop.get("/orders/" + id + "/events")
                .json()
                .get("corrections")
                .findValuesAsString("requestedBy"))
        .containsExactly("sari");
    assertThat(shop.get("/corrected-orders?cursor=" + cursor).body()).contains(id);
    assertThat(shop.get("/orders?customerEmail=" + wrong).json().get("orders")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/corrections", "/orders/#/corrections"})
  void lateRetryDoesNotUndoANewerCorrection(String route) {
    String path = route.replace("#", id);
    request(path, "second@example.com");
    request(path, right);

    Response retry = request(path, "Second@Example.com");

    assertThat(retry.status()).isEqualTo(409);
    assertThat(retry.type()).isEqualTo("former-address");
    assertThat(retry.text("detail")).contains("Idempotency-Key").doesNotContain("@");
    shop.report("/shipments", "{'orderNumber': '%s', 'reference': '1'}", number);
    assertThat(shop.inOutbox(id, "customerEmail")).containsExactly(wrong, right);
    assertThat(shop.get("/rejected-reports?orderNumber=" + number).json().get("reports")).isEmpty();
  }

  @Test
  void retryThatWaitsBehindANewerCorrectionIsRejected() throws SQLException {
    request("/corrections", "second@example.com");
    List<CompletableFuture<Response>> responses = new ArrayList<>();
    try (Connection other = shop.sql().getDataSource().getConnection();
        Statement lock = other.createStatement()) {
      other.setAutoCommit(false);
      lock.execute("select from orders where id = '" + id + "' for update");
      for (String address : List.of(right, "second@example.com")) {
        responses.add(
            supplyAsync(() -> request("/corrections", address), Thread::startVirtualThread));
        await().until(() -> lockWaits() == responses.size());
      }
      other.commit();
    }

    assertThat(responses).map(it -> it.join().status()).containsExactly(201, 409);
    assertThat(address()).isEqualTo(right);
  }

  @Test
  void keyOrPersonReturnsToAReplacedAddress() {
    String[] key = {"Idempotency-Key", number};
    request("/corrections", "second@example.com");
    request("/corrections", right);

    assertThat(request("/corrections", "second@example.com", key).status()).isEqualTo(201);
    assertThat(correct(right).status()).isEqualTo(201);

    request("/corrections", "second@example.com", key);
    assertThat(address()).as("after a late retry with the key").isEqualTo(right);
  }

  @Test
  void currentMailboxAndFirstAddressNeedNoKey() {
    assertThat(List.of(right, right, right.toUpperCase(Locale.ROOT), right, wrong))
        .map(address -> request("/corrections", address).status())
        .containsExactly(201, 200, 201, 201, 201);
  }

  @Test
  void lateRetryDoesNotBringBackAnErasedFormerAddress() {
    String stranger = "stranger-" + right;
    request("/corrections", stranger);
    request("/corrections", right);
    shop.post(
        "/erasures", "{\"address\": \"" + stranger + "\", \"formerOnly\": true}", Shop.operator());

    assertThat(request("/corrections", stranger).type()).isEqualTo("former-address");
    assertThat(shop.database().columnsWith(stranger)).isEmpty();
  }

  @Test
  void paymentCanBeRepeatedWithEveryAddressThatTheOrderHad() {
    correct("second@example.com");
    correct(right);

    assertThat(List.of(wrong, "second@example.com", right, "other@example.com"))
        .map(address -> pay(address).status())
        .containsExactly(200, 200, 200, 409);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void erasureOfEitherAddressRemovesBothAndAllDetails(boolean byFormer) {
    correct(right);
    String details = "'items': [{'name': '%2$s', 'quantity': 1}], 'data': {'a': '%2$s'}}";
    shop.report(
        "/refunds",
        "{'orderNumber': '%s', 'reference': '1', 'amount': 1, " + details,
        number,
        right);
    shop.report("/shipments", "{'orderNumber': '%s', 'reference': '1', " + details, number, right);
    shop.report(
        "/shipments",
        "{'orderNumber': '%s', 'reference': '1', 'trackingNumber': '%s'}",
        number,
        right);
    String requested = byFormer ? wrong : right;

    Response erased =
        shop.post(
            "/erasures",
            "{\"address\": \"" + requested + "\", \"formerOnly\": false}",
            Shop.operator());

    assertThat(erased.text("orderIds/0")).isEqualTo(id);
    assertThat(erased.body())
        .as("the other address may have orders of its own")
        .doesNotContain(byFormer ? right : wrong);
    assertThat(List.of(wrong, right)).flatMap(shop.database()::columnsWith).isEmpty();
    assertThat(shop.get("/orders/" + id + "/events").text("corrections/0/requestedBy"))
        .isEqualTo("sari");
    assertThat(correct(right).type()).isEqualTo("customer-erased");
  }

  @Test
  void listsCorrectedAndErasedOrdersWithTheirEvents() {
    shop.report("/refunds", "{'orderNumber': '%s', 'reference': '1', 'amount': 1}", number);
    shop.report("/shipments", "{'orderNumber': '%s', 'reference': '1'}", number);
    List<String> events = shop.inOutbox(id, "eventId");
    correct(right);
    assertThat(listed("eventIds")).containsAll(events);
    assertThat(listed("erasedOrderIds")).doesNotContain(id);

    shop.post("/erasures", "{\"address\": \"" + right + "\"}", Shop.operator());
    String later =
        shop.report(
                "/payments",
                "{'orderNumber': '%s/2', 'customerEmail': '%s', 'totalAmount': 5}",
                number,
                right)
            .text("id");

    assertThat(listed("erasedOrderIds")).contains(id).doesNotContain(later);
    assertThat(events).hasSize(3).isSubsetOf(listed("erasedEventIds"));
  }

  @Test
  void listNamesTheLatestRestore() {
    shop.sql()
        .execute(
            """
            insert into outbox_audit (at, operator, action, selected, count)
            values ('2001-01-01Z', 'test', 'restore', '2001-01-01Z', 0), ('2001-01-02Z', 'test', 'restore', '2001-01-01Z', 0)
            """);
    Response list = shop.get("/corrected-orders");
    shop.sql().execute("delete from outbox_audit where operator = 'test' and action = 'restore'");

    assertThat(list.text("restoredAt")).startsWith("2001-01-02T00:00:00");
  }

  private List<String> listed(String field) {
    return shop.get("/corrected-orders")
        .json()
        .get(field)
        .valueStream()
        .map(JsonNode::asString)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nobody", "erased@kabar.invalid", "a@b.co, c@d.co"})
  void rejectsWhatIsNoCustomersAddress(String address) {
    assertThat(correct(address).fieldsAtFault()).containsExactly("customerEmail");
  }

  private Response pay(String address) {
    return shop.report(
        "/payments",
        "{'orderNumber': '%s', 'customerEmail': '%s', 'totalAmount': 5, 'adjustments': [{'label': '%2$s', 'amount': 1}],"
            + " 'items': [{'name': '%2$s', 'quantity': 0.5, 'unitAmount': 8}]}",
        number,
        address);
  }

  /** A correction by the shop's program, which names no person. */
  private Response request(String path, String address, String... headers) {
    String body = "{\"orderNumber\": \"%s\", \"customerEmail\": \"%s\"}".formatted(number, address);
    return shop.post(path, body, headers);
  }

  private String address() {
    return shop.get("/orders/" + id).text("customerEmail");
  }

  private int lockWaits() {
    return shop.sql()
        .queryForObject(
            "select count(*) from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()",
            Integer.class);
  }

  private Response correct(String address) {
    return shop.report(
        "/corrections",
        "{'orderNumber': '%s', 'customerEmail': '%s', 'requestedBy': 'sari', 'reason': 'not %s'}",
        number,
        address,
        wrong);
  }
}
