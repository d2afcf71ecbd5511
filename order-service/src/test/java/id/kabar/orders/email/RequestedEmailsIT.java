package id.kabar.orders.email;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import id.kabar.orders.event.EventSchemas;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

@WholeService
@Tag("slow")
@Tag("sql")
class RequestedEmailsIT {

  private final String key = UUID.randomUUID().toString();
  private final String number = "INV/" + key;
  private final String customer = key + "@example.com";

  @Autowired Shop shop;
  @Autowired DataExpiry expiry;

  @Test
  void standaloneEmailIsRecordedPublishedAndRebuilt() {
    Response email =
        send("'to': '%s', 'locale': 'id_ID', 'data': {'left': 1.50}".formatted(customer));
    String id = email.text("id");

    assertThat(email.status()).isEqualTo(201);
    assertThat(email.header("Location")).contains("/emails/" + id);
    assertThat(email.body()).doesNotContain(customer);
    assertThat(shop.payloadOf(id))
        .contains(
            "\"customerEmail\":\"" + customer,
            "\"customerLocale\":\"id-ID\"",
            "\"details\":{\"data\":{\"left\":1.50}}")
        .doesNotContain("orderId", "totalAmount", "otherRecipient", "dataExpired");
    assertThat(shop.get("/emails/" + email.text("eventId")).text("to")).isEqualTo(customer);
    assertThat(shop.get("/emails/" + id + "/events").text("events/0/state")).isEqualTo("WAITING");
    assertThat(shop.get("/emails/" + id + "/customer?eventId=" + email.text("eventId")).body())
        .contains(customer, "left");
    assertRebuiltAsPublished(id);
    assertThat(shop.get("/events/states?ids=" + email.text("eventId")).text("events/0/orderId"))
        .isEqualTo(id);
  }

  @Test
  void secretIsInNoEventOrViewAndIsDeletedAtItsExpiry() {
    Response email = send(secret("z0ne-1"));
    String path = "/emails/" + email.text("id");

    assertThat(Instant.parse(email.text("expiresAt")))
        .isEqualTo(Instant.parse(email.text("createdAt")).plusSeconds(3600));
    assertThat(shop.payloadOf(email.text("id"))).doesNotContain("z0ne", customer);
    assertRebuiltAsPublished(email.text("id"));
    for (String view : List.of(path, path + "/events", path + "/customer", "/emails?key=" + key)) {
      assertThat(shop.get(view).body()).contains(customer).doesNotContain("z0ne", "sha256");
    }
    assertThat(shop.report(path + "/recipients", "{'to': 'budi@example.com'}").status())
        .isEqualTo(400);
    expiry.pruneSecrets();
    assertThat(shop.get(path + "/secret").text("details/data/code")).isEqualTo("z0ne-1");
    assertThat(shop.get(path).text("dataExpired")).isEqualTo("false");

    shop.sql().update("update email_request set expires_at = created_at where key = ?", key);
    assertThat(shop.get(path + "/secret").body()).doesNotContain("z0ne");
    assertThat(shop.get(path).text("dataExpired")).isEqualTo("true");
    expiry.pruneSecrets();
    await().untilAsserted(() -> assertThat(stored()).doesNotContain("z0ne", "text/plain"));
  }

  @Test
  void expiredSecretIsRecordedWithoutItsDataAndFiles() {
    Response email = send(secret("z0ne-1") + ", 'expiresAt': '2020-01-01 07:00:00+07'");

    assertThat(email.text("warnings/0/field")).isEqualTo("expiresAt");
    assertThat(shop.inOutbox(email.text("id"), "expiresAt"))
        .containsExactly("2020-01-01T00:00:00Z");
    assertThat(stored()).doesNotContain("z0ne", "text/plain");
  }

  @Test
  void repeatDoesNotRevealWhetherItHasTheSameSecret() {
    Function<String, Response> keyed =
        code ->
            shop.post(
                "/emails",
                "{'kind': 'note', 'key': '%s', %s}".formatted(key, secret(code)).replace('\'', '"'),
                "Idempotency-Key",
                key);
    Response first = keyed.apply("111111");

    assertThat(keyed.apply("222222").body()).isEqualTo(first.body());
    Response same = send(secret("111111"));
    assertThat(warningsOf(same)).containsExactly("key");
    assertThat(send(secret("222222")).body()).isEqualTo(same.body());
  }

  @Test
  void secretNeedsItsOwnRecipientAndNoOrder() {
    assertThat(send("'secret': true, 'orderNumber': 'A'").fieldsAtFault())
        .containsExactly("to", "orderNumber");
    assertThat(send("'to': 'ani@example.com', 'secret': 'yes', 'expiresAt': 600").fieldsAtFault())
        .containsExactly("expiresAt", "secret");
  }

  @Test
  void receiptForAnUnpaidOrderHasAWarning() {
    final String receipt = "{'kind': 'receipt', 'key': '%s', 'orderNumber': '%s'}";
    order("/orders", "");
    assertThat(shop.report("/emails", receipt, key, number).text("warnings/0/field"))
        .isEqualTo("kind");

    order("/payments", "");
    assertThat(shop.report("/emails", receipt, key + 2, number).body())
        .contains("eventId")
        .doesNotContain("warnings");
  }

  private String secret(String code) {
    return "'to': '%s', 'secret': true, 'data': {'code': '%s'}, 'attachments': [{'name': '%s.txt', 'content': '%s'}]"
        .formatted(customer, code, code, Base64.getEncoder().encodeToString(code.getBytes(UTF_8)));
  }

  private String stored() {
    return shop.sql()
        .queryForObject(
            "select concat(e, a) from email_request e left join attachment a using (event_id) where key = ?",
            String.class,
            key);
  }

  @Test
  void discardedStandaloneEmailIsShownAsDiscarded() {
    Response email = send("'to': 'ani@example.com'");
    String id = email.text("id");

    shop.sql()
        .update(
            "update outbox_event set attempts = 1, parked_at = now() where aggregate_id = ?", id);
    shop.sql().update("delete from outbox_event where aggregate_id = ?", id);

    assertThat(shop.get("/emails/" + id + "/events").text("events/0/state")).isEqualTo("DISCARDED");
  }

  @Test
  void concurrentRequestsAreOneEmail() throws Exception {
    List<Response> responses = Shop.atOnce(8, () -> send("'to': 'ani@example.com'"));

    assertThat(responses).extracting(Response::status).containsOnly(200, 201).containsOnlyOnce(201);
    assertThat(responses).extracting(Response::body).containsOnly(responses.getFirst().body());
    assertThat(shop.eventsOf(responses.getFirst().text("id"))).isOne();
  }

  @Test
  void repeatWarnsOfOtherContentAndRejectsAnotherRecipientOrOrder() {
    String id = send("'to': 'ani@example.com', 'data': {'a': 1.50, 'b': 1e2}").text("id");

    assertThat(warningsOf(send("'to': 'Ani@Example.com', 'data': {'b': 100, 'a': 1.5}"))).isEmpty();
    assertThat(warningsOf(send("'to': 'ani@example.com', 'locale': 'de', 'data': {'a': 2}")))
        .containsExactly("locale", "data");
    Response other = send("'to': 'budi@example.com'");
    assertThat(other.status()).isEqualTo(409);
    assertThat(other.type()).isEqualTo("email-key-reused");
    assertThat(other.fieldsAtFault()).containsExactly("to");
    assertThat(other.body()).doesNotContain("example.com");
    assertThat(send("'orderNumber': 'unknown'").fieldsAtFault()).containsExactly("orderNumber");
    assertThat(shop.eventsOf(id)).isOne();
    assertThat(shop.get("/emails/" + id).json().at("/data/a").asDouble()).isEqualTo(1.5);
  }

  @Test
  void filesAreStoredOnceWithTheEmail() {
    String fields =
        "'to': 'ani@example.com', 'attachments': [{'name': 'a.txt', 'contentType': 'text/plain', 'content': '%s'}]";
    Response email = send(fields.replace("%s", "aGFsbw=="));
    String id = email.text("id");

    assertThat(warningsOf(send(fields.replace("%s", "aGFsbw==")))).isEmpty();
    assertThat(warningsOf(send(fields.replace("%s", "bGFpbg==")))).containsExactly("attachments");
    assertThat(shop.get("/emails/" + id).text("attachments/0/name")).isEqualTo("a.txt");
    assertThat(shop.get("/events/" + email.text("eventId") + "/attachments/0").body())
        .isEqualTo("halo");
    assertThat(shop.inOutbox(id, "attachmentBytes")).containsExactly("4");
    assertRebuiltAsPublished(id);
  }

  @Test
  void idempotencyKeyRepeatsTheResponse() {
    String body =
        "{\"kind\": \"note\", \"key\": \"%s\", \"to\": \"ani@example.com\"}".formatted(key);
    Response first = shop.post("/emails", body, "Idempotency-Key", key);
    Response second = shop.post("/emails", body, "Idempotency-Key", key);

    assertThat(second.status()).isEqualTo(201);
    assertThat(second.body()).isEqualTo(first.body());
    assertThat(second.header("Location")).isEqualTo(first.header("Location"));
    assertThat(
            shop.post("/emails", body.replace("ani", "budi"), "Idempotency-Key", key + "2").type())
        .isEqualTo("email-key-reused");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          pay email refund,                OrderPaid EmailRequested OrderRefunded
          place email pay refund email,    EmailRequested OrderPaid OrderRefunded EmailRequested
          place email email paySilently refund, EmailRequested EmailRequested OrderRefunded
          paySilently email refund,        EmailRequested OrderRefunded
          place email confirm email pay,   EmailRequested OrderConfirmed EmailRequested OrderPaid
          place email cancel email,        EmailRequested EmailRequested
          """)
  void takesItsPlaceInTheOrdersSequence(String steps, String types) {
    for (String step : steps.split(" ", -1)) {
      Response response =
          switch (step) {
            case "place" -> order("/orders", "");
            case "confirm" -> order("/orders", ", 'payLater': true");
            case "pay" -> order("/payments", "");
            case "paySilently" -> order("/payments", ", 'notify': false");
            case "cancel" -> shop.cancel(orderId());
            case "refund" ->
                shop.report(
                    "/refunds", "{'orderNumber': '%s', 'reference': 1, 'amount': 1}", number);
            default ->
                shop.report(
                    "/emails",
                    "{'kind': 'note', 'key': '%s', 'orderNumber': '%s'}",
                    UUID.randomUUID(),
                    number);
          };
      assertThat(response.status()).as(response.body()).isBetween(200, 201);
    }

    String id = orderId();
    List<JsonNode> events =
        shop.get("/orders/" + id + "/events").json().get("events").valueStream().toList();
    assertThat(events)
        .extracting(event -> event.get("type").asString().replaceAll("^id.kabar.|.v1$", ""))
        .containsExactly(types.split(" ", -1));
    for (int i = 1; i < events.size(); i++) {
      assertThat(events.get(i).at("/data/sequence").asInt()).isEqualTo(i + 1);
      assertThat(events.get(i).at("/data/previousEventId"))
          .isEqualTo(events.get(i - 1).get("eventId"));
    }
    assertRebuiltAsPublished(id);
  }

  @Test
  void followsACorrectionUnlessItGoesToAnotherRecipient() {
    String id = order("/payments", ", 'customerLocale': 'id'").text("id");
    String toCustomer = "'orderNumber': '%s', 'to': '%s'".formatted(number, customer);
    Response own = send(toCustomer);
    Response other =
        shop.report(
            "/emails",
            "{'kind': 'pick', 'key': '%s', 'orderNumber': '%s', 'to': 'picker@example.com'}",
            key,
            number);
    correct();

    assertThat(shop.inOutbox(id, "otherRecipient")).containsExactly(null, null, "true");
    assertThat(shop.inOutbox(id, "customerLocale")).containsExactly("id", "id", null);
    assertThat(recipientOf(id, own)).isEqualTo("new-" + customer);
    assertThat(recipientOf(id, other)).isEqualTo("picker@example.com");
    assertThat(send(toCustomer).status()).isEqualTo(200);
    assertThat(send("'orderNumber': '%s'".formatted(number)).status()).isEqualTo(200);
    assertThat(send(toCustomer.replace(customer, "picker@example.com")).status()).isEqualTo(409);
    assertThat(found("to", "NEW-" + customer)).containsExactly(own.text("id"));
    assertThat(found("key", key)).containsExactly(other.text("id"), own.text("id"));
  }

  @Test
  void replacedAddressIsRedirectedWithAWarning() {
    String id = order("/payments", "").text("id");
    correct();
    String fields = "'orderNumber': '%s', 'to': '%s'";

    Response email = send(fields.formatted(number, customer));

    assertThat(recipientOf(id, email)).isEqualTo("new-" + customer);
    assertThat(email.body()).contains("correction", "without orderNumber").doesNotContain(customer);
    assertThat(warningsOf(send(fields.formatted(number, customer)))).containsExactly("to");
    assertThat(warningsOf(send(fields.formatted(number, "NEW-" + customer)))).isEmpty();
  }

  @Test
  void lostKeyGetsTheSameIdsOnlyForTheSameRecipientAndOrder() {
    order("/payments", "");
    String ofOrder = "'orderNumber': '%s'".formatted(number);
    List<String> ids = new ArrayList<>(sendAndLose("'to': 'ani@example.com'"));

    assertThat(sendAndLose("'to': 'Ani@Example.com'")).isEqualTo(ids);
    ids.addAll(sendAndLose("'to': 'budi@example.com'"));
    ids.addAll(sendAndLose("'to': 'ani@example.com', " + ofOrder));
    ids.addAll(sendAndLose(ofOrder));
    assertThat(ids).doesNotHaveDuplicates();
  }

  @Test
  void idsDoNotDependOnACorrection() {
    order("/payments", "");
    String ofOrder = "'orderNumber': '%s'".formatted(number);
    List<String> requests = List.of(ofOrder, ofOrder + ", 'to': 'new-" + customer + "'");
    List<List<String>> before = requests.stream().map(this::sendAndLose).toList();

    correct();

    assertThat(requests).map(this::sendAndLose).isEqualTo(before);
  }

  @Test
  void dataThatWouldBeLostIsRejectedAndLeavesTheKeyUnused() {
    String fields = "'to': 'ani@example.com', 'data': ";
    Map.of(
            "'{\\'left\\': 2}'",
            "encode it only once",
            "[1]",
            "must be a JSON object",
            "{'a': '" + "x".repeat(32 * 1024) + "'}",
            "32 KiB",
            "{'a':".repeat(11) + "1" + "}".repeat(11),
            "10 levels",
            "{'a': 1e200}",
            "100 digits")
        .forEach(
            (data, cause) -> {
              Response rejected = send(fields + data);
              assertThat(rejected.status()).as(cause).isEqualTo(400);
              assertThat(rejected.fieldsAtFault()).containsExactly("data");
              assertThat(rejected.body()).contains(cause);
            });

    assertThat(send(fields + "[]").status()).isEqualTo(201);
  }

  @Test
  void erasedOrderTakesNoPersonalData() {
    String id = order("/payments", "").text("id");
    shop.sql()
        .update("update orders set customer_email = 'erased@kabar.invalid' where id = ?::uuid", id);
    String fields =
        "'orderNumber': '%s', 'to': '%s', 'data': {'a': 'private'}".formatted(number, customer);

    Response email = send(fields);

    assertThat(email.status()).isEqualTo(201);
    assertThat(email.text("warnings/0/message")).contains("no email is sent");
    assertThat(shop.get("/emails/" + email.text("id")).body()).doesNotContain(customer, "private");
    assertThat(shop.inOutbox(id, "customerEmail")).last().isEqualTo("erased@kabar.invalid");
    assertThat(warningsOf(send(fields))).containsExactly("to");
    assertThat(shop.eventsOf(id)).isEqualTo(2);
  }

  @Test
  void erasedRecipientLosesTheOrdersPersonalFieldsToo() {
    String id =
        order("/payments", ", 'customerName': 'private', 'data': {'a': 'private'}").text("id");
    String fields = "'orderNumber': '%s', 'to': 'gift@example.com'".formatted(number);
    Response email = send(fields);
    shop.sql()
        .update("update email_request set recipient = 'erased@kabar.invalid' where key = ?", key);

    assertThat(shop.get("/orders/" + id + "/customer?eventId=" + email.text("eventId")).body())
        .contains("erased@kabar.invalid")
        .doesNotContain("private");
    assertThat(warningsOf(send(fields))).containsExactly("to");
  }

  @Test
  void eventThatCannotBeAppendedLeavesNoEmail() {
    shop.sql()
        .execute(
            "alter table outbox_event add constraint rejects_kind check (payload ->> 'kind' is distinct from 'doomed') not valid");
    try {
      assertThat(
              shop.report(
                      "/emails", "{'kind': 'doomed', 'key': '%s', 'to': 'ani@example.com'}", key)
                  .status())
          .isEqualTo(500);
    } finally {
      shop.sql().execute("alter table outbox_event drop constraint rejects_kind");
    }
    assertThat(found("key", key)).isEmpty();
  }

  @Test
  void dataExpiresButTheKeyStays() {
    String fields = "'to': 'ani@example.com', 'data': {'a': 'private'}";
    String old = send(fields).text("id");
    String recent =
        shop.report("/emails", "{'kind': 'other', 'key': '%s', %s}", key, fields).text("id");
    String age =
        "update email_request set created_at = now() - ? * interval '1 day' where id = ?::uuid";
    shop.sql().update(age, 46, old);
    shop.sql().update(age, 44, recent);

    expiry.prune();

    assertThat(shop.get("/emails/" + recent).text("data/a")).isEqualTo("private");
    for (String view : List.of("", "/events", "/customer")) {
      assertThat(shop.get("/emails/" + old + view).body())
          .contains("\"dataExpired\":true")
          .doesNotContain("private");
    }
    assertThat(warningsOf(send(fields))).isEmpty();
    assertThat(shop.eventsOf(old)).isOne();
  }

  @Test
  void acceptsKeysAndKindsAsShopsWriteThem() {
    String text = "請求書 / ٤٢ " + key;
    Response named =
        shop.report("/emails", "{'kind': ' Low-Stock', 'key': ' %s', 'to': '%s'}", text, customer);
    Response numeric =
        shop.report("/emails", "{'kind': '%s', 'key': 42, 'to': 'änne@büro.example'}", key);

    assertThat(named.text("kind")).isEqualTo("low-stock");
    assertThat(found("key", text)).containsExactly(named.text("id"));
    assertThat(found("kind=other&key", text)).isEmpty();
    assertThat(found("key=42&kind", key)).containsExactly(numeric.text("id"));
    assertThat(found("kind=" + key + "&to", "Änne@büro.example"))
        .containsExactly(numeric.text("id"));
  }

  @Test
  void namesEveryFieldAtFault() {
    Response spaced =
        shop.report(
            "/emails", "{'kind': 'Low Stock', 'key': ' ', 'customerEmail': 'ani@example.com'}");

    assertThat(spaced.fieldsAtFault())
        .containsExactlyInAnyOrder("kind", "key", "to", "customerEmail");
    assertThat(spaced.body()).contains("such as low-stock");
    assertThat(
            shop.report(
                    "/emails", "{'kind': 'partials', 'key': 'a\\nb', 'to': 'erased@kabar.invalid'}")
                .fieldsAtFault())
        .containsExactlyInAnyOrder("kind", "key", "to");
    assertThat(send("'orderNumber': '%s', 'to': ''".formatted(number)).fieldsAtFault())
        .containsExactly("to");
    assertThat(send("'orderNumber': '%s'".formatted(number)).type()).isEqualTo("order-not-found");
    assertThat(shop.get("/emails?kind=note").fieldsAtFault()).containsExactly("key");
    assertThat(shop.get("/emails?key=%00&to=").fieldsAtFault()).containsExactly("key", "to");
    assertThat(shop.get("/emails/" + key).status()).isEqualTo(404);
  }

  private Response send(String fields) {
    return shop.report("/emails", "{'kind': 'note', 'key': '%s', %s}", key, fields);
  }

  /** Returns both ids, and removes the email as a failover would. */
  private List<String> sendAndLose(String fields) {
    Response email = send(fields);
    assertThat(email.status()).as(email.body()).isEqualTo(201);
    shop.sql().update("delete from email_request where key = ?", key);
    shop.sql().update("delete from outbox_event where id = ?::uuid", email.text("eventId"));
    return List.of(email.text("id"), email.text("eventId"));
  }

  private void correct() {
    shop.report(
        "/corrections", "{'orderNumber': '%s', 'customerEmail': 'new-%s'}", number, customer);
  }

  private Response order(String path, String fields) {
    return shop.report(
        path,
        "{'orderNumber': '%s', 'customerEmail': '%s', 'totalAmount': 500%s}",
        number,
        customer,
        fields);
  }

  private String orderId() {
    return shop.sql()
        .queryForObject("select id::text from orders where order_number = ?", String.class, number);
  }

  private String recipientOf(String orderId, Response email) {
    return shop.get("/orders/" + orderId + "/customer?eventId=" + email.text("eventId"))
        .text("customerEmail");
  }

  private List<String> found(String parameter, String value) {
    Response list = shop.get("/emails?" + parameter + "=" + URLEncoder.encode(value, UTF_8));
    assertThat(list.status()).as(list.body()).isEqualTo(200);
    return list.json()
        .get("emails")
        .valueStream()
        .map(email -> email.get("id").asString())
        .toList();
  }

  private static List<String> warningsOf(Response repeated) {
    assertThat(repeated.status()).isEqualTo(200);
    return repeated
        .json()
        .path("warnings")
        .valueStream()
        .map(it -> it.get("field").asString())
        .toList();
  }

  private void assertRebuiltAsPublished(String aggregateId) {
    // Reading the feed numbers its new events.
    while (shop.get("/events?after=" + Long.MAX_VALUE).json().get("hasMore").asBoolean()) {}
    assertThat(
            shop.sql()
                .queryForList(
                    "select id, event_type, payload::text from outbox_event where aggregate_id = ?",
                    aggregateId))
        .isNotEmpty()
        .allSatisfy(
            row -> {
              String rebuilt = shop.get("/events/" + row.get("id")).text("value");
              Schema schema =
                  EventSchemas.schema(EventSchemas.schemaOf((String) row.get("event_type")));
              assertThat(rebuilt).isEqualTo(row.get("payload"));
              assertThat(schema.validate(rebuilt, InputFormat.JSON)).isEmpty();
            });
  }
}
