package id.kabar.orders.privacy.erasure;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.event.EventIds;
import id.kabar.orders.values.customer.EmailAddress;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** In the requests, # stands for a text that is unique to the test. */
@WholeService
@Tag("slow")
@Tag("sql")
class FormerAddressIT {

  private static final String ORDER =
      "{'orderNumber': '#', 'customerEmail': 'Wrong#@example.com', 'customerName': 'Name #', 'totalAmount': 9, 'data': {'login': 'as\\nwrong#@example.com', 'url': '?to=wrong#%40example.com', 'quoted': '\\'wrong#\\'@example.com'}}";
  private static final String CORRECTION =
      "{'orderNumber': '#', 'customerEmail': 'right#@example.com', 'reason': 'was wrong#@example.com'}";
  private static final String REFUND =
      "{'orderNumber': '#', 'reference': 'R', 'amount': 1, 'customerEmail': 'WRONG#@example.com'}";
  private static final String EMAIL =
      "{'kind': 'notice', 'key': '#', 'to': 'wrong#@example.com', 'data': {'name': 'Name #'}, 'attachments': [{'name': 'Name #.txt', 'contentType': 'text/plain', 'content': 'YQ=='}]}";

  @Autowired Shop shop;

  private final String unique = UUID.randomUUID().toString();

  @Test
  void keptOrderLosesOnlyTheAddressAndItsReportsStillMatch() {
    String order = post("/payments", ORDER, "Idempotency-Key", unique).text("id");
    shop.sql()
        .update(
            """
        insert into outbox_archive (id, position, aggregate_type, aggregate_id, event_type, payload, created_at, partition, "offset")
        select id, position, aggregate_type, aggregate_id, event_type, payload, created_at, 0, 1
        from outbox_event where aggregate_id = ?
        """,
            order);
    post("/corrections", CORRECTION);
    String own = shop.placeOrder(text("wrong#@example.com"));
    assertThat(preview("wrong")).containsExactly(order);

    Shop.Response erased = erase("wrong", true);

    assertThat(erased.json().get("orderIds")).hasToString("[\"" + own + "\"]");
    assertThat(erased.text("keptIds/0")).isEqualTo(order);
    assertThat(post("/payments", ORDER).status()).isEqualTo(200);
    assertThat(post("/refunds", REFUND.replace("WRONG", "other")).status()).isEqualTo(409);
    assertThat(post("/refunds", REFUND).status()).isEqualTo(201);
    assertThat(shop.inOutbox(order, "customerEmail"))
        .hasSize(2)
        .containsOnly(text("right#@example.com"));
    assertThat(shop.inOutbox(order, "customerName")).containsOnly(text("Name #"));
    assertGone("wrong#");
    assertThat(preview("wrong")).isEmpty();
    assertThat(erase("wrong", false).text("keptIds/0")).as("a repeat").isEqualTo(order);

    assertThat(erase("right", false).text("orders")).isEqualTo("1");
    assertGone("right#", "Name #");
    assertThat(erase("wrong", true).json().get("keptIds")).isEmpty();
  }

  @Test
  void keptOrdersGetTheirOwnAddressesInOneScanOfEachTable() {
    Map<String, String> orders = new HashMap<>();
    for (String name : List.of("ani", "budi")) {
      String number = "'#" + name + "'";
      orders.put(
          name,
          post("/payments", ORDER.replace("'#'", number), "Idempotency-Key", text("#" + name))
              .text("id"));
      post("/corrections", CORRECTION.replace("'#'", number).replace("right", name));
    }
    List<String> statements = new ArrayList<>();
    JdbcClient recording =
        sql -> {
          statements.add(sql);
          return JdbcClient.create(shop.sql()).sql(sql);
        };

    var kept =
        new FormerAddresses(recording)
            .erase(new EmailAddress(text("wrong#@example.com")), ExpiredOrders.NONE);

    assertThat(List.of(kept.count(), kept.events(), kept.responses())).containsOnly(2);
    orders.forEach(
        (name, order) -> {
          String address = text(name + "#@example.com");
          assertThat(shop.inOutbox(order, "customerEmail")).containsExactly(address);
          assertThat(shop.database().columnsWith(address)).contains("idempotent_answer.body");
        });
    assertThat(statements)
        .containsOnlyOnce(FormerAddressSql.PUBLISHED_EVENTS, FormerAddressSql.RESPONSES);
  }

  @Test
  void namesStayDistinctInAnEventThatTheRelayUpdatesMeanwhile() throws Exception {
    String payment =
        "{'orderNumber': '#', 'customerEmail': 'wrong#@example.com', 'totalAmount': 9, 'data': {'wrong#@example.com': 1, 'Wrong#@example.com': 2}}";
    String order = post("/payments", payment).text("id");
    post("/corrections", CORRECTION);
    CompletableFuture<Shop.Response> erasure;
    try (Connection relay = shop.database().connect();
        Statement update = relay.createStatement()) {
      relay.setAutoCommit(false);
      update.execute(
          "update outbox_event set payload = payload where aggregate_id = '" + order + "'");
      erasure =
          CompletableFuture.supplyAsync(() -> erase("wrong", true), Thread::startVirtualThread);
      shop.awaitLockWait("");
      relay.commit();
    }

    assertThat(erasure.get(30, SECONDS).status()).isEqualTo(200);
    assertThat(shop.inOutbox(order, "data")).containsExactly("{\"erased\":1,\"erased 2\":2}");
  }

  @Test
  void namesWithTheAddressStayDistinctInEveryTable() {
    String data = "'data': {'wrong#@example.com': 1, 'Wrong#@example.com': 2, 'erased': 3}}";
    String report = "{'orderNumber': '#', 'customerEmail': 'wrong#@example.com', ";
    String order =
        post("/payments", report + "'totalAmount': 9, " + data, "Idempotency-Key", unique)
            .text("id");
    post("/refunds", report + "'reference': 'R', 'amount': 1, " + data);
    post("/shipments", report + "'reference': 'P', " + data);
    post("/emails", "{'orderNumber': '#', 'kind': 'notice', 'key': '#', " + data);
    shop.sql()
        .update(
            """
        insert into outbox_archive (id, position, aggregate_type, aggregate_id, event_type, payload, created_at, partition, "offset")
        select id, position, aggregate_type, aggregate_id, event_type, payload, created_at, 0, 1
        from outbox_event where aggregate_id = ?
        """,
            order);
    post("/corrections", CORRECTION);
    var columns = shop.database().columnsWith(text("wrong#@example.com\":2"));

    erase("wrong", true);

    assertGone("wrong#");
    assertThat(shop.inOutbox(order, "data"))
        .hasSize(4)
        .containsOnly("{\"erased 2\":1,\"erased 3\":2,\"erased\":3}");
    assertThat(shop.database().columnsWith("\"erased 3\"")).containsAll(columns);
    assertThat(columns).hasSizeGreaterThanOrEqualTo(7);
  }

  @Test
  void laterPaymentHasTheIdOfTheErasedAddress() {
    String order = post("/orders", ORDER).text("id");
    post("/corrections", CORRECTION);
    erase("wrong", true);
    assertGone("wrong#");

    post("/payments", ORDER);

    UUID namespace = shop.sql().queryForObject("select id from event_id_namespace", UUID.class);
    UUID released =
        EventIds.named(namespace, "payment", unique, text("wrong#@example.com"), "9", "IDR");
    assertThat(shop.inOutbox(order, "eventId")).containsExactly(released.toString());
  }

  @Test
  void revisedOrderIsStillFoundByItsErasedAddress() {
    String order = post("/orders", ORDER).text("id");
    post("/corrections", CORRECTION);
    erase("wrong", true);

    assertThat(post("/orders", ORDER.replace(": 9", ": 10, 'revision': 2")).text("totalAmount"))
        .isEqualTo("10");

    assertThat(erase("wrong", true).text("keptIds/0")).isEqualTo(order);
  }

  @Test
  void addressThatWasCorrectedBackIsNotFormer() {
    post("/payments", ORDER);
    post("/corrections", CORRECTION);
    post("/corrections", CORRECTION.replace("right", "wrong"));

    assertThat(preview("wrong")).isEmpty();
    assertThat(erase("wrong", true).text("orders")).isEqualTo("1");
  }

  @Test
  void erasureWithoutAChoiceIsRejectedAndChangesNothing() {
    String corrected = post("/payments", ORDER).text("id");
    post("/corrections", CORRECTION);
    String own = shop.placeOrder(text("wrong#@example.com"));

    Shop.Response rejected =
        post("/erasures", "{'address': 'wrong#@example.com'}", Shop.operator());

    assertThat(rejected.status()).isEqualTo(409);
    assertThat(rejected.type()).isEqualTo("former-address");
    assertThat(rejected.text("detail")).contains(unique, "formerOnly", "true", "false");
    assertThat(shop.get("/orders/" + own).body()).contains(text("wrong#@"));
    assertThat(shop.get("/orders/" + corrected).body()).contains(text("right#@"));
    assertThat(preview("wrong")).containsExactly(corrected);
  }

  @Test
  void previewAndResultNameTheOrdersThatMayGetMoreEmails() {
    String order =
        "{'orderNumber': '#%s', 'customerEmail': 'right#@example.com', 'totalAmount': 9}";
    List.of("unpaid", "cancelled").forEach(it -> post("/orders", order.formatted(it)));
    List.of("unshipped", "shipped", "refunded", "revoked")
        .forEach(it -> post("/payments", order.formatted(it)));
    post("/cancellations", "{'orderNumber': '#cancelled'}");
    post("/cancellations", "{'orderNumber': '#revoked', 'notify': false}");
    post("/shipments", "{'orderNumber': '#shipped', 'reference': 'P'}");
    post("/refunds", "{'orderNumber': '#refunded', 'reference': 'R', 'amount': 9}");

    Shop.Response preview =
        post("/erasures/preview", "{'address': 'right#@example.com'}", Shop.operator());

    assertThat(List.of(preview, erase("right", false)))
        .allSatisfy(
            it -> {
              assertThat(it.json().path("unfinished").findValuesAsString("orderNumber"))
                  .containsExactly(text("#unpaid"), text("#unshipped"));
              assertThat(it.text("orders")).isEqualTo("6");
            });
  }

  @Test
  void previewWithFormerOnlyOmitsTheKeptOrders() {
    post("/orders", ORDER);
    post("/corrections", CORRECTION);

    assertThat(List.of(false, true))
        .map(it -> "{'address': 'wrong#@example.com', 'formerOnly': " + it + "}")
        .map(it -> post("/erasures/preview", it, Shop.operator()).json())
        .map(it -> it.path("orders").asInt(0) + " " + it.path("unfinished").size())
        .containsExactly("1 1", "0 0");
  }

  @Test
  void identifiersWithTheAddressGetAWarningAndAreCountedAsRemaining() {
    String number = "'orderNumber': 'N-right#@example.com'";
    String to = "'kind': 'a', 'to': 'right#@example.com'";
    List<Shop.Response> accepted =
        List.of(
            post(
                "/payments",
                "{" + number + ", 'customerEmail': 'right#@example.com', 'totalAmount': 9}"),
            post("/refunds", "{" + number + ", 'reference': 'right#@example.com', 'amount': 1}"),
            post("/shipments", "{" + number + ", 'reference': 'right#%40example.com/1'}"),
            post("/emails", "{" + number + ", 'kind': 'b', 'key': 'right#@example.com'}"),
            post("/emails", "{" + to + ", 'key': 'welcome-Right#@example.com'}"),
            post("/emails", "{" + to + ", 'key': '#', 'reference': 'right#@example.com'}"),
            post("/emails", "{" + to + ", 'key': '#@shop.example'}"));

    assertThat(accepted)
        .map(it -> String.join(" ", it.json().path("warnings").findValuesAsString("field")))
        .containsExactly("orderNumber", "reference", "reference", "key", "key", "reference", "");
    assertThat(erase("right", false).text("keysWithAddress")).isEqualTo("6");
  }

  @Test
  void fullErasureErasesTheOrderAndItsReportsGetAWarning() {
    String order = post("/orders", ORDER).text("id");
    post("/corrections", CORRECTION);

    erase("wrong", false);

    assertThat(
            List.of(
                post("/orders", ORDER.replace("9", "9, 'payLater': true")),
                shop.pay(order),
                post("/payments", ORDER),
                post("/refunds", REFUND),
                post("/shipments", "{'orderNumber': '#', 'reference': 'P'}"),
                post("/emails", "{'orderNumber': '#', 'kind': 'notice', 'key': '#'}")))
        .allSatisfy(it -> assertThat(it.text("warnings/0/message")).contains("was erased"));
    assertGone("wrong#", "right#", "Name #");
  }

  @Test
  void redirectedEmailIsFoundAndErasedByItsNewAddress() {
    String email = post("/emails", EMAIL).text("id");
    assertThat(List.of(redirect(email, "right"), redirect(email, "right"))).containsOnly(204);

    assertThat(shop.get(text("/search?q=right#@example.com")).text("matches/0/id"))
        .isEqualTo(email);
    assertThat(shop.get(text("/emails?to=right#@example.com")).text("emails/0/id"))
        .isEqualTo(email);
    assertThat(post("/emails", EMAIL).status()).isEqualTo(200);
    assertThat(erase("right", true).text("emailIds/0")).isEqualTo(email);
    assertThat(redirect(email, "right")).isEqualTo(409);
    assertGone("wrong#", "right#", "Name #");
  }

  @Test
  void redirectedEmailSurvivesTheErasureOfItsFormerAddresses() {
    String email = post("/emails", EMAIL).text("id");
    redirect(email, "second");
    redirect(email, "right");
    assertThat(preview("wrong")).containsExactly(email);

    erase("wrong", true);
    erase("second", true);

    assertGone("wrong#", "second#");
    assertThat(shop.get("/emails/" + email).body()).contains(text("right#"), text("Name #.txt"));
    assertThat(post("/emails", EMAIL).status()).isEqualTo(200);
    assertThat(post("/emails", EMAIL.replace("wrong", "other")).status()).isEqualTo(409);
  }

  @Test
  void onlyAnEmailWithItsOwnRecipientIsRedirected() {
    post("/payments", ORDER);
    String toCustomer = post("/emails", "{'orderNumber': '#', 'kind': 'a', 'key': '#'}").text("id");
    String toStock =
        post("/emails", "{'orderNumber': '#', 'kind': 'b', 'key': '#', 'to': 'stock@example.com'}")
            .text("eventId");

    assertThat(redirect(toCustomer, "right")).isEqualTo(400);
    assertThat(redirect(unique, "right")).isEqualTo(404);
    assertThat(redirect(toStock, "two words")).isEqualTo(400);
    assertThat(redirect(toStock, "right")).isEqualTo(204);
    erase("wrong", false);
    assertGone("right#");
  }

  @Test
  void erasureNamesTheEventsOfEmailsAboutOtherCustomersOrders() {
    post("/payments", ORDER);
    String email = "{'kind': 'gift', 'to': 'friend#@example.com', 'key': ";
    String gift = post("/emails", email + "'1#', 'orderNumber': '#'}").text("eventId");
    post("/emails", email + "'2#'}");

    Shop.Response erased = erase("friend", false);

    assertThat(erased.json().path("emailIds")).hasSize(2);
    assertThat(erased.json().path("emailEventIds")).hasSize(1);
    assertThat(erased.text("emailEventIds/0")).isEqualTo(gift);
  }

  @Test
  void addressIsMaskedInANewReasonAndErasedFromAnOldOne() {
    String order = post("/payments", ORDER).text("id");
    post("/corrections", CORRECTION);
    assertThat(shop.get("/orders/" + order + "/events").text("corrections/0/reason"))
        .isEqualTo("was ***@***");
    shop.sql()
        .update(
            "update address_correction set reason = ? where order_id = ?::uuid",
            text("not 'third#@example.com'"),
            order);

    erase("third", false);

    assertGone("third#");
  }

  @Test
  void previewRequiresAnOperator() {
    assertThat(post("/erasures/preview", "{'address': 'a@example.com'}").status()).isEqualTo(401);
  }

  private void assertGone(String... texts) {
    assertThat(texts).allSatisfy(it -> assertThat(shop.database().columnsWith(text(it))).isEmpty());
  }

  private int redirect(String email, String name) {
    return post("/emails/" + email + "/recipients", "{'to': '" + name + "#@example.com'}").status();
  }

  private List<String> preview(String name) {
    return post("/erasures/preview", "{'address': '" + name + "#@example.com'}", Shop.operator())
        .json()
        .required("former")
        .findValuesAsString("id");
  }

  private Shop.Response erase(String name, boolean formerOnly) {
    String request = "{'address': '%s#@example.com', 'formerOnly': %s}".formatted(name, formerOnly);
    Shop.Response erased = post("/erasures", request, Shop.operator());
    assertThat(erased.status()).isEqualTo(200);
    return erased;
  }

  private Shop.Response post(String path, String body, String... headers) {
    return shop.post(path, text(body).replace('\'', '"'), headers);
  }

  private String text(String template) {
    return template.replace("#", unique);
  }
}
