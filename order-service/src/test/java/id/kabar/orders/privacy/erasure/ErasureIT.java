package id.kabar.orders.privacy.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.HttpHeaders;
import tools.jackson.databind.JsonNode;

@WholeService
@ExtendWith(OutputCaptureExtension.class)
@Tag("sql")
class ErasureIT {

  private static final String[] OPERATOR = {
    "Authorization", "Basic " + HttpHeaders.encodeBasicAuth("operator", "secret", UTF_8)
  };

  private static final String PAYMENT =
      "{'orderNumber': '%s', 'customerEmail': '%s', 'customerName': '%2$s', 'totalAmount': 9}";

  @Autowired Shop shop;

  @Test
  void anErasedCustomerIsInNoTableAndInNoLogAndHisOrdersStay(CapturedOutput output) {
    String order =
        """
        {"customerEmail": "Rina.Gone@b\u00fccher.example", "customerName": "Rina Gone", "totalAmount": 7}\
        """;
    String paid = shop.post("/orders", order, "Idempotency-Key", "key-1").text("id");
    shop.pay(paid, "Idempotency-Key", "key-2");
    String another = "karina.gone@b\u00fccher.example";
    String[] anothersKey = {"Idempotency-Key", "key-3"};
    String placed = "{\"customerEmail\": \"%s\", \"totalAmount\": 8}".formatted(another);
    shop.post("/orders", placed, anothersKey);
    String pending = shop.post("/orders", order).text("id");
    shop.database()
        .execute(
            """
            insert into outbox_archive (id, position, aggregate_type, aggregate_id, event_type, payload, headers,
              created_at, partition, "offset")
            select gen_random_uuid(), 0, aggregate_type, aggregate_id, event_type, payload, headers, created_at, 0, 1
            from outbox_event
            where aggregate_id = '%s'
            """
                .formatted(paid));
    assertThat(shop.database().columnsWith("rina gone")).isNotEmpty();

    Shop.Response forgotten =
        shop.post("/erasures", "{\"address\": \" rina.gone@xn--bcher-kva.example \"}", OPERATOR);

    assertThat(forgotten.status()).as(forgotten.body()).isEqualTo(200);
    assertThat(forgotten.json().get("orders").asInt()).isEqualTo(2);
    assertThat(forgotten.json().get("events").asInt()).isEqualTo(2);
    assertThat(forgotten.json().get("answers").asInt()).isEqualTo(2);
    assertThat(shop.database().columnsWith("rina gone")).isEmpty();
    assertThat(shop.database().columnsWith("\"rina.gone")).isEmpty();
    assertThat(shop.post("/orders", placed, anothersKey).body())
        .as("who is called much alike stays")
        .contains(another);
    assertThat(output.getAll()).doesNotContainIgnoringCase("rina");
    assertThat(shop.statusOf(paid)).isEqualTo("PAID");
    Shop.Response again = shop.post("/orders", order, "Idempotency-Key", "key-1");
    assertThat(again.header("Idempotency-Replayed")).hasValue("true");
    assertThat(again.text("id")).isEqualTo(paid);
    assertThat(shop.pay(pending).text("customerEmail")).isEqualTo("erased@kabar.invalid");
  }

  @Test
  void anAnswerThatIsStoredDuringTheErasureIsErasedToo() throws Exception {
    String order = shop.placeOrder("late.payer@example.com");
    CompletableFuture<Shop.Response> payment;
    CompletableFuture<Shop.Response> erasure;
    try (Connection sameKey = shop.database().connect();
        Statement answer = sameKey.createStatement()) {
      sameKey.setAutoCommit(false);
      answer.execute(
          """
          insert into idempotent_answer (key, fingerprint, status, body, expires_at)
          values ('late', '', 200, '', now())
          """);
      payment = soon(() -> shop.pay(order, "Idempotency-Key", "late"));
      shop.awaitLockWait("insert into idempotent_answer");
      String address = "{\"address\": \"late.payer@example.com\"}";
      erasure = soon(() -> shop.post("/erasures", address, OPERATOR));
      shop.awaitLockWait("select");
    }

    assertThat(payment.get(30, SECONDS).text("customerEmail")).isEqualTo("late.payer@example.com");
    assertThat(erasure.get(30, SECONDS).json().get("answers").asInt()).isEqualTo(1);
    assertThat(shop.database().columnsWith("late.payer")).isEmpty();
  }

  @Test
  void anErasureThatFailedIsDoneWholeByTheNext() {
    String placed = "{\"customerEmail\": \"twice.asked@example.com\", \"totalAmount\": 9}";
    String order = shop.post("/orders", placed, "Idempotency-Key", "key-4").text("id");
    String address = "{\"address\": \"twice.asked@example.com\"}";
    shop.sql()
        .execute(
            """
            create function refuse_erasure() returns trigger language plpgsql as
              $$ begin raise exception 'refused'; end $$;
            create trigger refuse_erasure before update on idempotent_answer
              for each row execute function refuse_erasure();
            """);
    try {
      assertThat(shop.post("/erasures", address, OPERATOR).status()).isEqualTo(500);
    } finally {
      shop.sql().execute("drop function refuse_erasure cascade");
    }

    Shop.Response erased = shop.post("/erasures", address, OPERATOR);

    assertThat(erased.json().get("orderIds")).hasSize(1).first().hasToString('"' + order + '"');
    assertThat(shop.database().columnsWith("twice.asked")).isEmpty();
  }

  private static CompletableFuture<Shop.Response> soon(Supplier<Shop.Response> request) {
    return CompletableFuture.supplyAsync(request, Thread::startVirtualThread);
  }

  @Test
  void onlyAnOperatorMayForget() {
    String body = "{\"address\": \"ani@example.com\"}";

    Shop.Response refused = shop.post("/erasures", body);
    assertThat(refused.status()).isEqualTo(401);
    assertThat(refused.type()).isEqualTo("operator-credentials");

    Shop.Response nobody = shop.post("/erasures", "{\"address\": \"ani\"}", OPERATOR);
    assertThat(nobody.status()).isEqualTo(400);
    assertThat(nobody.fieldsAtFault()).containsExactly("address");
  }

  @Test
  void withoutATokenToAskForTheApiIsOpenAndHealthSaysSo() {
    assertThat(shop.manage("/actuator/health").json().at("/components/access/status"))
        .hasToString("\"OPEN\"");
    assertThat(shop.get("/orders?limit=1").status()).isEqualTo(200);
  }

  /** The stored name, the name that the operator types, and another customer's. */
  @ParameterizedTest
  @CsvSource({
    "İpek, İpek, ipek",
    "İLKAY, İlkay, ılkay",
    "ΟΔΥΣ, οδυσ, οδυ",
    "Zoe\u0308, ZO\u00cb, zoe",
    "ren\u00e9, RENE\u0301, rene",
    "STRAẞE, straße, strasse",
    "ИВАН, иван, иванa",
    "😀A+b.c, 😀a+B.c, 😀ab.c",
    "\u212aim, kim, akim",
    "\"Q.\", q., qq"
  })
  void searchAndErasureIgnoreCaseAndCompositionOnly(String stored, String typed, String other) {
    String id = shop.pay(shop.placeOrder(stored + "@fold.example")).text("id");
    shop.placeOrder(other + "@fold.example");
    String address = typed + "@FOLD.example";

    assertThat(
            shop.get("/orders?customerEmail=" + URLEncoder.encode(address, UTF_8))
                .json()
                .findValuesAsString("id"))
        .containsExactly(id);
    assertThat(erase(address).json().get("orderIds")).hasToString("[\"" + id + "\"]");
    assertThat(shop.payloadOf(id)).doesNotContain("fold.example");
    assertThat(erase(address).text("message")).startsWith("No order has this address");
  }

  /** Release 2577262 accepted these; a new order cannot have them. */
  static List<String> formerlyAcceptedAddresses() {
    return List.of(
        "o\"neil@old.example",
        "\"oneil@old.example",
        "\"\"oneil\"\"@old.example",
        "\"@old.example",
        "a".repeat(64) + "@" + "ü.".repeat(25) + "example", // too long in Punycode
        "a".repeat(64) + "@" + "\u3300.".repeat(15) + "example"); // too long in NFKC
  }

  @ParameterizedTest
  @MethodSource("formerlyAcceptedAddresses")
  void searchAndErasureFindAnAddressThatIsNoLongerAccepted(String address) {
    shop.placeOrder("oneil@old.example");
    shop.placeOrder("\"oneil\"@old.example");
    String id = shop.placeOrder();
    shop.sql().update("update orders set customer_email = ? where id = ?::uuid", address, id);

    assertThat(
            shop.get("/orders?customerEmail=" + URLEncoder.encode(address, UTF_8))
                .json()
                .findValuesAsString("id"))
        .containsExactly(id);
    assertThat(erase(address.replace("\"", "\\\"")).json().get("orderIds"))
        .hasToString("[\"" + id + "\"]");
  }

  @Test
  void erasesReceiptsRefundsAndShipmentsAndKeepsThemIdempotent() {
    List<Map.Entry<String, String>> requests =
        List.of(
            Map.entry(
                "/payments",
                """
            {"orderNumber": "E-1", "customerEmail": "rahasia@example.com", "totalAmount": 9, "data": {"street": "rahasia"},
             "items": [{"name": "rahasia", "quantity": 1, "unitAmount": 9}]}
            """),
            Map.entry(
                "/refunds",
                """
            {"orderNumber": "E-1", "reference": "first", "amount": 1, "reason": "rahasia"}
            """),
            Map.entry(
                "/shipments",
                """
            {"orderNumber": "E-1", "reference": "first", "carrier": "rahasia", "trackingNumber": "rahasia",
             "trackingUrl": "https://example.com/rahasia"}
            """));
    requests.forEach(it -> shop.post(it.getKey(), it.getValue(), "Idempotency-Key", it.getKey()));

    assertThat(erase("rahasia@example.com").text("answers")).isEqualTo("3");

    for (var request : requests) {
      assertThat(shop.post(request.getKey(), request.getValue()).status()).isEqualTo(200);
      assertThat(shop.post(request.getKey(), request.getValue().replace("first", "later")).status())
          .isIn(200, 201);
    }
    assertThat(shop.database().columnsWith("rahasia")).isEmpty();
  }

  @Test
  void erasesAnOrdersEmailsAndFilesWhoeverTheyWentToAndKeepsThemIdempotent() {
    shop.report("/payments", PAYMENT, "E-2", "pribadi@example.com");
    List<String> requests =
        List.of(
            email("own", "'orderNumber': 'E-2'", "pribadi"),
            email("to-stock", "'orderNumber': 'E-2', 'to': 'stock@example.com'", "pribadi"),
            email("alone", "'to': 'Pribadi@example.com'", "pribadi"));
    for (String request : requests) {
      String key = UUID.randomUUID().toString();
      assertThat(shop.post("/emails", request, "Idempotency-Key", key).status()).isEqualTo(201);
    }

    Shop.Response erased = erase("pribadi@example.com");

    assertThat(erased.text("emails")).isEqualTo("3");
    assertThat(erased.text("attachments")).isEqualTo("3");
    assertThat(erased.json().get("emailIds")).hasSize(1);
    requests.forEach(it -> assertThat(shop.post("/emails", it).status()).isEqualTo(200));
    for (String later : requests.subList(0, 2)) {
      assertThat(shop.post("/emails", later.replace("notice", "later")).status()).isEqualTo(201);
    }
    assertThat(shop.database().columnsWith("pribadi")).isEmpty();
  }

  @Test
  void erasingAnotherRecipientLeavesTheOrderAndItsOtherEmails() {
    String order = shop.report("/payments", PAYMENT, "E-3", "tetap@example.com").text("id");
    String to = "'to': 'gudang@bücher.example'";
    Shop.Response told =
        shop.post("/emails", email("told", "'orderNumber': 'E-3', " + to, "gudang"));
    Shop.Response alone = shop.post("/emails", email("low-stock", to, "gudang"));
    Shop.Response kept = shop.post("/emails", email("kept", "'orderNumber': 'E-3'", "tetap"));
    shop.sql()
        .update(
            """
            insert into outbox_archive (id, position, aggregate_type, aggregate_id, event_type, payload, created_at, partition, "offset")
            select id, position, aggregate_type, aggregate_id, event_type, payload, created_at, 0, 1
            from outbox_event
            where aggregate_id in (?, ?)
            """,
            order,
            alone.text("id"));

    Shop.Response erased = erase("GUDANG@xn--bcher-kva.example");

    assertThat(shop.database().columnsWith("gudang")).isEmpty();
    assertThat(erased.text("orders")).isEqualTo("0");
    assertThat(erased.text("events")).isEqualTo("4");
    assertThat(erased.text("message")).endsWith("was erased.");
    assertThat(shop.get("/emails/" + kept.text("id")).body())
        .contains("tetap@example.com", "tetap.txt");
    assertThat(shop.get("/events/" + told.text("eventId")).body()).doesNotContain("tetap");
    JsonNode listed = shop.get("/corrected-orders").json();
    assertThat(listed.get("erasedOrderIds").toString())
        .contains(told.text("id"), alone.text("id"))
        .doesNotContain(order);
    assertThat(listed.get("erasedEventIds").toString())
        .contains(alone.text("eventId"))
        .doesNotContain(told.text("eventId"));
  }

  /** The secret is in the email's data, and in the name and content of its file. */
  private static String email(String key, String fields, String secret) {
    return """
        {'kind': 'notice', 'key': 'erasure-%s', %s, 'data': {'note': '%s'},
         'attachments': [{'name': '%3$s.txt', 'contentType': 'text/plain', 'content': '%4$s'}]}
        """
        .formatted(key, fields, secret, Base64.getEncoder().encodeToString(secret.getBytes(UTF_8)))
        .replace('\'', '"');
  }

  private Shop.Response erase(String address) {
    return shop.post("/erasures", "{\"address\": \"" + address + "\"}", OPERATOR);
  }
}
