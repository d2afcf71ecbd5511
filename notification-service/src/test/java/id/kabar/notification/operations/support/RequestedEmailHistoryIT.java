package id.kabar.notification.operations.support;

import static id.kabar.notification.GivenRequestedEmail.WAREHOUSE;
import static id.kabar.notification.GivenRequestedEmail.ofOrder;
import static id.kabar.notification.GivenRequestedEmail.standalone;
import static id.kabar.notification.OrderPaidRecords.ADDRESS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.notification.event.EventTypes;
import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import tools.jackson.databind.JsonNode;

/** Operators find, preview and resend requested emails, with or without an order. */
@Tag("slow")
@Tag("sql")
class RequestedEmailHistoryIT extends ServiceWithWebhooks {

  private final String key = "SKU/7 + <b>&" + UUID.randomUUID();
  private final UUID resendId = UUID.randomUUID();

  @BeforeEach
  void addKindAndClearResends() throws IOException {
    GivenRequestedEmail.withLowStock(TEMPLATES);
    get("/email/preview?kind=low-stock"); // reloads the templates
    jdbc.sql("delete from resend").update();
  }

  @Test
  void emailThatMatchesTwiceIsListedOnce() {
    GivenRequestedEmail stock = sent(standalone(key));

    JsonNode found = get("/orders?customer=" + WAREHOUSE + "&key=" + URLEncoder.encode(key, UTF_8));

    assertThat(texts(found, "emails", "id")).containsOnlyOnce(stock.id.toString());
  }

  @Test
  void supportFindsPreviewsAndResendsAStandaloneEmail() {
    GivenRequestedEmail stock = sent(standalone(key));
    ServiceClient support = anonymous().as("agent", "secret");
    String typed = URLEncoder.encode(key, UTF_8);
    ORDERS.rejectsSearch("orderNumber", key);

    assertThat(
            support
                .get("/orders?orderNumber=" + typed + "&key=" + typed)
                .at("/emails/0/id")
                .asString())
        .isEqualTo(stock.id.toString());
    assertThat(support.get("/orders?customer=" + WAREHOUSE).toString())
        .contains(key)
        .doesNotContain(WAREHOUSE);
    JsonNode history = support.get("/orders/" + stock.eventId);
    assertThat(history).isEqualTo(support.get("/orders/" + stock.id));
    assertThat(history.get("verdict").asString())
        .isEqualTo("The low-stock email '" + key + "' was accepted by the provider.");
    assertThat(history.get("customer").asString()).isEqualTo("g***@toko.example");
    assertThat(List.of("status", "orderNumber", "totalAmount", "currency", "note"))
        .noneMatch(history::hasNonNull);
    assertThat(texts(history, "steps", "step"))
        .containsExactlyInAnyOrder("REQUESTED", "PUBLISHED", "RECEIVED", "ACCEPTED");
    assertThat(support.get(preview(stock)).get("text").asString()).contains("Sarong " + key);
    assertThat(
            one(
                String.class,
                "select operator from dead_letter_audit where filter = ?",
                "email " + stock.eventId))
        .isEqualTo("agent");

    support.post(
        "/orders/" + stock.id + "/emails",
        Map.of("to", "budi@toko.example", "reason", "on leave", "key", resendId));

    awaitSent(resendId);
    assertThat(PROVIDER.callsOf(resendId).getFirst().getBodyAsString())
        .contains("budi@toko.example", "Sarong");
    assertThat(texts(get("/orders/" + stock.id), "emails", "key")).containsExactly(key, key);
  }

  @Test
  void resendsExactlyTheSelectedOfAnOrdersEmailsOfOneKind() {
    UUID order = ORDERS.paid();
    sent(ofOrder(order, "low-stock", key + "-1", ADDRESS));
    GivenRequestedEmail second = sent(ofOrder(order, "low-stock", key + "-2", ADDRESS));

    JsonNode history =
        operator()
            .post("/orders/" + second.id + "/emails", Map.of("reason", "lost", "key", resendId));

    assertThat(history.get("orderId").asString()).isEqualTo(order.toString());
    assertThat(texts(history, "emails", "key"))
        .containsExactly(key + "-1", key + "-2", key + "-2", "");
    awaitSent(resendId);
    assertThat(PROVIDER.callsOf(resendId).getFirst().getBodyAsString()).contains("-2");
    assertThat(one(UUID.class, "select original_id from resend where event_id = ?", resendId))
        .isEqualTo(second.eventId);
  }

  @Test
  void resendOfAnOrderDefaultsToThePaymentsReceipt() {
    UUID payment = UUID.randomUUID();
    UUID order = paidOrder(payment);
    awaitSent(payment);
    sent(ofOrder(order, "receipt", key, ADDRESS));
    sent(ofOrder(order, "low-stock", key, ADDRESS));

    operator().post("/orders/" + order + "/emails", Map.of("reason", "lost", "key", resendId));

    awaitSent(resendId);
    assertThat(one(UUID.class, "select original_id from resend where event_id = ?", resendId))
        .isEqualTo(payment);
  }

  @Test
  void correctsNoAddressForAnEmailThatDoesNotGoToACustomer() {
    UUID order = ORDERS.paid();
    GivenRequestedEmail packing = ofOrder(order, "low-stock", key, WAREHOUSE);
    GivenRequestedEmail stock = standalone(key + "-alone");
    ORDERS.requested(packing);
    ORDERS.requested(stock);
    String correction = "\"to\":\"budi@toko.example\",\"reason\":\"moved\"";

    assertThat(
            List.of(
                post("/orders/" + stock.id + "/corrections", "{%s}".formatted(correction)),
                post("/orders/" + packing.id + "/corrections", "{%s}".formatted(correction)),
                post(
                    "/orders/" + order + "/emails",
                    "{%s,\"correctAddress\":true,\"email\":\"%s\"}"
                        .formatted(correction, packing.eventId))))
        .allSatisfy(
            response ->
                assertThat(response.expect(409).text())
                    .contains("address-not-correctable", "Resend it to another address"));
    assertThat(ORDERS.correctionsOf(order)).isEmpty();
    assertThat(texts(get("/orders/" + order), "emails", "otherRecipient"))
        .containsExactly("", "g***@toko.example");
  }

  @Test
  void namesAttachmentsOnlyInFullAndRejectsAResendOfExpiredContent() {
    GivenRequestedEmail stock = standalone(key);
    stock.attach("库存.csv", true);
    stock.attach("old.csv", false);
    ORDERS.requested(stock);
    String resend = "/orders/" + stock.id + "/emails";

    JsonNode masked = get("/orders/" + stock.id);
    assertThat(masked.toString()).doesNotContain(".csv");
    assertThat(texts(masked.at("/emails/0"), "attachments", "size")).containsExactly("12", "12");
    assertThat(texts(masked.at("/emails/0"), "attachments", "available"))
        .containsExactly("true", "false");
    assertThat(
            texts(get("/orders/" + stock.id + "?full=true").at("/emails/0"), "attachments", "name"))
        .containsExactly("库存.csv", "old.csv");
    assertThat(texts(get(preview(stock)), "attachments", "available"))
        .containsExactly("true", "false");
    assertThat(post(resend, "{\"reason\":\"lost\"}").expect(409).text())
        .contains("attachment-expired");

    stock.event.put("dataExpired", true);
    ORDERS.requested(stock);
    assertThat(post(resend, "{\"reason\":\"lost\"}").expect(409).text()).contains("data-expired");
    assertThat(operator().call("GET", preview(stock), null).expect(409).text())
        .contains("data-expired");
  }

  @Test
  void bounceOfAStandaloneEmailIsListedWithItsKeyAndReplayed() {
    GivenRequestedEmail stock = sent(standalone(key));
    report("r" + stock.eventId, "bounced", messageOf(stock.eventId));
    awaitDeadLetter(stock.eventId, "OPEN BOUNCED");

    JsonNode listed = get("/dead-letters?kind=low-stock&orderId=" + stock.id).at("/letters/0");
    assertThat(listed.path("key").asString()).isEqualTo(key);
    assertThat(listed.path("standalone").asBoolean()).isTrue();
    assertThat(listed.path("customer").asString()).isEqualTo("g***@toko.example");

    post(
            "/dead-letters/" + idOf(stock.eventId) + "/replay",
            "{\"force\":true,\"reason\":\"mailbox created\"}")
        .expect(200);
    eventually()
        .until(
            () -> texts(get("/orders/" + stock.id), "emails", "state"),
            List.of("BOUNCED", "SENT")::equals);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void orderServiceLearnsTheCorrectedAddressOfAStandaloneEmail(boolean lost) {
    GivenRequestedEmail stock = sent(standalone(key));
    if (lost) {
      ORDERS.answersPostsTo("/emails/" + stock.id + "/recipients", 404);
    }

    operator()
        .post(
            "/orders/" + stock.id + "/emails/" + stock.eventId + "/send-again",
            Map.of("key", resendId, "to", "right@example.com"));

    assertThat(ORDERS.postsTo("/emails/" + stock.id + "/recipients"))
        .containsExactly("{\"to\":\"right@example.com\"}");
    awaitSent(resendId);
  }

  @Test
  void resendIsRejectedIfNoErasureCouldFindItsAddress(
      @Autowired @Qualifier("orderServiceDiagnostic") Diagnostic doctor) throws IOException {
    GivenRequestedEmail stock = sent(standalone(key));
    String again = "/orders/" + stock.id + "/emails/" + stock.eventId + "/send-again";
    String request = "{\"key\":\"%s\",\"to\":\"right@example.com\"}".formatted(resendId);

    try (var _ = ORDERS.answersPostsTo("/emails/.*/recipients", 403)) {
      assertThat(post(again, request).expect(503).text()).contains("orders:correct");
      assertThat(get("/orders/" + stock.id).get("emails")).hasSize(1);
      assertThat(doctor.run().toString()).contains("ERROR", "orders:correct");
    }

    assertThat(doctor.run().toString()).doesNotContain("ERROR");
    post(again, request).expect(200);
    awaitSent(resendId);
  }

  @Test
  void secretEmailIsShownAsSentButHasNoPreviewAndNoResend() {
    GivenRequestedEmail secret = standalone(key);
    ORDERS.requestedAsSecret(secret);
    secret.publishTo(records());
    awaitSent(secret.eventId);
    String emails = "/orders/" + secret.id + "/emails";
    String again =
        "{\"key\": \"" + resendId + "\", \"reason\": \"lost\", \"to\": \"budi@example.com\"}";

    JsonNode shown = get("/orders/" + secret.id).at("/emails/0");
    assertThat(shown.get("state").asString()).isEqualTo("SENT");
    assertThat(shown.get("secret").asBoolean()).isTrue();
    assertThat(shown.get("actions")).isEmpty();
    assertThat(
            List.of(
                operator().call("GET", preview(secret), null),
                post(emails, again),
                post(emails + "/" + secret.eventId + "/send-again", again)))
        .allSatisfy(response -> assertThat(response.expect(409).text()).contains("secret-email"));
  }

  @Test
  void secretWaitsForAMissingScopeThatDoctorNames(
      @Autowired @Qualifier("orderServiceDiagnostic") Diagnostic doctor) throws IOException {
    GivenRequestedEmail secret = standalone(key);
    ORDERS.requestedAsSecret(secret);

    try (var _ = ORDERS.forbidsSecrets()) {
      assertThat(doctor.run().toString()).contains("OK", "emails:secrets");
      secret.publishTo(records());
      eventually().until(() -> get("/orders/" + secret.id).toString().contains("emails:secrets"));
      assertThat(doctor.run().toString()).contains("ERROR", "emails:secrets");
    }

    jdbc.sql("update inbox set due_at = now() where event_id = ?").param(secret.eventId).update();
    awaitSent(secret.eventId);
    assertThat(doctor.run().toString()).doesNotContain("secret");
  }

  @Test
  void expiredEmailIsFinishedListedAndNotSentAgain() {
    GivenRequestedEmail late = standalone(key);
    late.event.put("expiresAt", "2001-01-01T00:00:00Z");
    ORDERS.requested(late);
    late.publishTo(records());
    awaitDeadLetter(late.eventId, "DISCARDED WITHDRAWN");

    JsonNode history = get("/orders/" + late.id);
    assertThat(history.get("verdict").asString()).endsWith("expired before it could be sent.");
    assertThat(texts(history, "emails", "nextActor")).containsExactly("NOBODY");
    assertThat(texts(history, "steps", "step")).contains("EXPIRED").doesNotContain("OPERATED");
    assertThat(texts(get("/emails?state=EXPIRED"), "emails", "id"))
        .contains(late.eventId.toString());
    assertThat(post("/orders/" + late.id + "/emails", "{\"reason\": \"late\"}").expect(409).text())
        .contains("email-expired");

    jdbc.sql("update processed_event set unknown_since = now() where event_id = ?")
        .param(late.eventId)
        .update();
    assertThat(texts(get("/orders/" + late.id), "emails", "label"))
        .containsExactly("Expired; may have arrived");
    // It would raise the alert in other tests.
    jdbc.sql("delete from dead_letter where event_id = ?").param(late.eventId).update();
    jdbc.sql("delete from processed_event where event_id = ?").param(late.eventId).update();
  }

  @Test
  void bounceWhoseDataHasExpiredIsNotReplayed() {
    GivenRequestedEmail stock = sent(standalone(key));
    report("r" + stock.eventId, "bounced", messageOf(stock.eventId));
    awaitDeadLetter(stock.eventId, "OPEN BOUNCED");
    stock.event.put("dataExpired", true);
    ORDERS.requested(stock);

    assertThat(
            post(
                    "/dead-letters/" + idOf(stock.eventId) + "/replay",
                    "{\"force\":true,\"reason\":\"mailbox created\"}")
                .expect(409)
                .text())
        .contains("the data has expired");
    assertThat(deadLetterOf(stock.eventId)).isEqualTo("OPEN BOUNCED");
  }

  @Test
  void filterByKindMatchesOrderEventsAndRequestedEmails() {
    PROVIDER.answers(422);
    UUID payment = UUID.randomUUID();
    UUID order = paidOrder(payment);
    GivenRequestedEmail receipt = ofOrder(order, "receipt", key, ADDRESS);
    GivenRequestedEmail other = ofOrder(order, "low-stock", key, ADDRESS);
    List.of(receipt, other).forEach(each -> each.publishTo(records()));
    List.of(payment, receipt.eventId, other.eventId)
        .forEach(each -> awaitDeadLetter(each, "OPEN REJECTED"));

    assertThat(texts(get("/dead-letters?kind=receipt&orderId=" + order), "letters", "eventId"))
        .containsExactlyInAnyOrder(payment.toString(), receipt.eventId.toString());
    operator()
        .post(
            "/dead-letters/discard",
            Map.of("kind", "low-stock", "orderId", order, "reason", "test"));
    assertThat(deadLetterOf(other.eventId)).isEqualTo("DISCARDED REJECTED");
    assertThat(deadLetterOf(receipt.eventId)).isEqualTo("OPEN REJECTED");
  }

  @Test
  void bounceThatOutlivesItsLedgerRowIsNotTakenForTheReceipt() {
    UUID order = ORDERS.paid();
    GivenRequestedEmail packing = sent(ofOrder(order, "low-stock", key, WAREHOUSE));
    report("r" + packing.eventId, "bounced", messageOf(packing.eventId));
    awaitDeadLetter(packing.eventId, "OPEN BOUNCED");

    jdbc.sql("delete from processed_event where event_id = ?").param(packing.eventId).update();

    assertThat(texts(get("/orders/" + order), "emails", "kind"))
        .containsExactly("low-stock", "receipt");
    assertThat(texts(get("/dead-letters?orderId=" + order), "letters", "kind"))
        .containsExactly("low-stock");
    assertThat(get("/dead-letters?kind=receipt&orderId=" + order).get("letters")).isEmpty();
  }

  @Test
  void showsALostStandaloneEmailAsMissing() {
    GivenRequestedEmail stock = standalone(key);
    ORDERS.requested(stock);
    jdbc.sql(
            "insert into expected_event (event_id, order_id, type, occurred_at, status) values (?, ?, ?, now(), 'MISSING')")
        .params(stock.eventId, stock.id, EventTypes.REQUESTED)
        .update();

    assertThat(texts(get("/orders/" + stock.id), "steps", "text"))
        .contains("the low-stock event was published but is missing");
  }

  private GivenRequestedEmail sent(GivenRequestedEmail requested) {
    ORDERS.requested(requested);
    requested.publishTo(records());
    awaitSent(requested.eventId);
    return requested;
  }

  private static String preview(GivenRequestedEmail requested) {
    return "/orders/" + requested.id + "/emails/" + requested.eventId + "/preview";
  }

  private static List<String> texts(JsonNode response, String list, String field) {
    return response
        .required(list)
        .valueStream()
        .map(each -> each.path(field).asString(""))
        .toList();
  }
}
