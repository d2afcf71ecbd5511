package id.kabar.notification.orderservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.notification.event.Recipient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A corrected address replaces the one that an unsent email's event has. */
@Tag("slow")
@Tag("sql")
class AddressCorrectionIT extends RunningService {

  private static final String RIGHT = "siti@right.example";

  @Autowired CorrectedOrders corrected;

  private final UUID event = UUID.randomUUID();

  @Test
  void replayedDeadLetterGoesToTheCorrectedAddress() {
    PROVIDER.answers(422);
    UUID order = paidOrder(event);
    awaitDeadLetter(event, "OPEN REJECTED");
    PROVIDER.reset();
    ORDERS.corrected(order, RIGHT);
    eventually().until(() -> corrected.refreshIfStale() && isListed(corrected, order));

    post("/dead-letters/" + idOf(event) + "/replay", null).expect(200);

    awaitSent(event);
    assertThat(recipientOf(event)).isEqualTo(RIGHT);
  }

  @Test
  void replayThatNeedsAnExpiredAddressIsADeadLetterThatNoCorrectionSends() {
    PROVIDER.answers(422);
    UUID order = paidOrder(event);
    awaitDeadLetter(event, "OPEN REJECTED");
    PROVIDER.reset();
    ORDERS.corrected(order, RIGHT);
    eventually().until(() -> corrected.refreshIfStale() && isListed(corrected, order));
    ORDERS.showsExpiry(order, Instant.now());

    post("/dead-letters/" + idOf(event) + "/replay", null).expect(200);

    awaitDeadLetter(event, "OPEN POISON");
    assertThat(get("/dead-letters/" + idOf(event)).toString())
        .contains("the customer's data has expired");
    ORDERS.showsCorrectionAfterExpiry(order, RIGHT);
    String path = "/orders/" + order;
    operator().post(path + "/corrections", Map.of("to", RIGHT, "sendFailed", true));
    assertThat(
            List.of(
                post(path + "/emails", "{\"to\":\"books@example.com\",\"reason\":\"lost\"}"),
                operator().call("GET", path + "/emails/" + event + "/preview", null)))
        .allSatisfy(it -> assertThat(it.expect(409).text()).contains("customer-data-expired"));
    assertThat(PROVIDER.callsFor(event)).isZero();
  }

  @Test
  void replayWithItsOwnAddressIsSentAfterAnExpiry() {
    PROVIDER.answers(422);
    UUID order = paidOrder(event);
    awaitDeadLetter(event, "OPEN REJECTED");
    PROVIDER.reset();
    ORDERS.showsExpiry(order, Instant.now());

    post("/dead-letters/" + idOf(event) + "/replay", null).expect(200);

    awaitSent(event);
    assertThat(recipientOf(event)).isEqualTo(OrderPaidRecords.ADDRESS);
  }

  @Test
  void expiredAddressIsNotInDoubt() {
    var fields =
        JsonMapper.shared().createObjectNode().put("customerEmail", "expired@kabar.invalid");
    fields.putObject("addressState").put("order", "1042").put("correctionFailed", true);

    assertThat(corrected.withoutDoubt("1042", () -> fields)).isSameAs(fields);
  }

  @Test
  void recipientThatHasJustExpiredIsNotCalledErased(@Autowired OrderService orders) {
    ORDERS.rejectsPostsTo("/emails/" + event + "/recipients", "customer-data-expired");

    assertThatThrownBy(() -> orders.addRecipient(event, RIGHT)).hasMessage("RECIPIENT_EXPIRED");
  }

  @Test
  void instanceThatStartsDuringAnOutageOfOrderServiceKnowsTheCorrectedOrders() {
    UUID order = UUID.randomUUID();
    corrected.add(List.of(order));

    var started =
        new CorrectedOrders(
            GivenClient.with(Map.of("orders.url", "http://127.0.0.1:" + Ports.free())), jdbc);
    started.requireCurrent();

    assertThat(isListed(started, order)).isTrue();
    assertThat(isListed(started, UUID.randomUUID())).isFalse();
  }

  @Test
  void resendToAnotherRecipientIsNotRedirectedAndCorrectsOnlyOnRequest() {
    UUID order = paidOrder(event);
    awaitSent(event);
    ORDERS.corrected(order, RIGHT);
    eventually().until(() -> corrected.refreshIfStale() && isListed(corrected, order));
    UUID key = UUID.randomUUID();
    String resend =
        "{\"to\":\"books@example.com\",\"reason\":\"requested\",\"key\":\"" + key + "\"}";

    post("/orders/" + order + "/emails", resend).expect(200);
    awaitSent(key);
    assertThat(recipientOf(key)).isEqualTo("books@example.com");
    assertThat(ORDERS.correctionsOf(order)).isEmpty();

    post("/orders/" + order + "/emails", resend.replace("}", ",\"correctAddress\":true}"))
        .expect(200);
    assertThat(ORDERS.correctionsOf(order))
        .singleElement()
        .asString()
        .contains("books@example.com", "operator", "requested");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", 'to': '" + OrderPaidRecords.ADDRESS + "'", ", 'toCustomer': true"})
  void resendFollowsACorrectionThatOvertakesIt(String recipient) {
    UUID order = paidOrder(event);
    awaitSent(event);
    ORDERS.changesAfterListing(order, RIGHT);
    UUID key = UUID.randomUUID();

    post(
            "/orders/" + order + "/emails/" + event + "/send-again",
            "{'key': '%s'%s}".formatted(key, recipient).replace('\'', '"'))
        .expect(200);

    awaitSent(key);
    assertThat(recipientOf(key)).isEqualTo(RIGHT);
    assertThat(get("/orders/" + order).at("/emails/1/resentTo").asString())
        .isEqualTo("s***@right.example");
  }

  @Test
  void historyNamesTheAddressOfAResendInFlightOnlyOnceItsCallIsRecorded() {
    UUID order = paidOrder(event);
    awaitSent(event);
    UUID key = UUID.randomUUID();
    PROVIDER.holdResponses();
    operator().post("/orders/" + order + "/emails/" + event + "/send-again", Map.of("key", key));
    eventually().until(() -> PROVIDER.callsFor(key) == 1);

    ORDERS.showsCorrection(order, RIGHT);
    JsonNode pending = get("/orders/" + order);
    PROVIDER.releaseResponses();
    awaitSent(key);

    assertThat(pending.toString())
        .contains("Sent again by operator", "It is queued to be sent again.")
        .doesNotContain("@pelanggan");
    assertThat(get("/orders/" + order).toString())
        .contains("Sent again to s***@pelanggan.example by operator", "not to the current address");
  }

  @Test
  void resendThatAnErasureOvertakesIsRejected() {
    UUID order = paidOrder(event);
    awaitSent(event);
    ORDERS.changesAfterListing(order, Recipient.ERASED);

    assertThat(
            List.of("{\"reason\":\"lost\"}", "{\"reason\":\"lost\",\"to\":\"books@example.com\"}"))
        .map(body -> post("/orders/" + order + "/emails", body).expect(409).text())
        .allSatisfy(problem -> assertThat(problem).contains("customer-erased"));
    assertThat(get("/orders/" + order).get("emails")).hasSize(1);
  }

  @Test
  void resendAfterACorrectionThatWasReplacedGoesToTheNewerAddress() {
    UUID order = paidOrder(event);
    awaitSent(event);
    ORDERS.showsCorrection(order, RIGHT); // the colleague's, right after that of the request
    UUID key = UUID.randomUUID();

    JsonNode history =
        operator()
            .post(
                "/orders/" + order + "/emails",
                Map.of("to", "a@b.example", "correctAddress", true, "reason", "typo", "key", key));

    awaitSent(key);
    assertThat(recipientOf(key)).isEqualTo(RIGHT);
    assertThat(history.at("/emails/1/redirected").asBoolean()).isFalse();
    assertThat(history.path("addressReplaced").asBoolean(false)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"Siti@Right.example, false", "sity@right.example, true"})
  void correctionSaysWhetherItsAddressHasBeenReplaced(String submitted, boolean replaced) {
    UUID order = ORDERS.paid();
    ORDERS.showsCorrection(order, RIGHT);

    assertThat(List.of(true, false))
        .map(send -> Map.of("to", submitted, "reason", "typo", "sendFailed", send))
        .map(body -> operator().post("/orders/" + order + "/corrections", body))
        .map(history -> history.path("addressReplaced").toString())
        .containsOnly(String.valueOf(replaced));
  }

  @Test
  void callIsNotRepeatedAtAnAddressThatWasCorrectedDuringTheAttempt() {
    failFirstCallAfter(order -> ORDERS.corrected(order, RIGHT));

    awaitSent(event);
    assertThat(PROVIDER.callsFor(event)).isEqualTo(2);
    assertThat(recipientOf(event)).isEqualTo(RIGHT);
  }

  @Test
  void callIsNotRepeatedForACustomerWhoWasErasedDuringTheAttempt() {
    failFirstCallAfter(order -> ORDERS.erased(order, event));

    eventually()
        .until(
            () ->
                !one(Boolean.class, "select exists (select from inbox where event_id = ?)", event));
    assertThat(PROVIDER.callsFor(event)).isOne();
  }

  private void failFirstCallAfter(Consumer<UUID> change) {
    PROVIDER.answersOnceFor(event, 503);
    PROVIDER.holdResponses();
    UUID order = paidOrder(event);
    eventually().until(() -> PROVIDER.callsFor(event) == 1);
    change.accept(order);
    eventually().until(() -> corrected.refreshIfStale() && isListed(corrected, order));
    PROVIDER.releaseResponses();
  }

  @Test
  void emailThatWasInFlightDuringACorrectionIsInDoubtOnlyWithoutItsHash() {
    PROVIDER.holdResponses();
    UUID order = paidOrder(event);
    eventually().until(() -> PROVIDER.callsFor(event) == 1);
    ORDERS.showsCorrection(order, RIGHT);
    ORDERS.directory().corrected(order, RIGHT, Instant.now());
    PROVIDER.releaseResponses();
    awaitSent(event);
    assertThat(get("/orders/" + order).at("/emails/0/beforeCorrection").asBoolean()).isTrue();

    // As if version 0.14.0 had sent it.
    jdbc.sql("update processed_event set recipient_hash = null where event_id = ?")
        .param(event)
        .update();

    JsonNode history = get("/orders/" + order);
    JsonNode listed =
        get("/emails")
            .get("emails")
            .valueStream()
            .filter(row -> row.get("id").asString().equals(event.toString()))
            .findAny()
            .orElseThrow();

    assertThat(List.of(history.get("verdict"), history.at("/emails/0/summary")))
        .allSatisfy(
            text -> assertThat(text.asString()).contains("may have gone to either address"));
    assertThat(List.of(history.at("/emails/0"), listed))
        .allSatisfy(
            email -> {
              assertThat(email.get("duringCorrection").asBoolean()).isTrue();
              assertThat(email.get("beforeCorrection").asBoolean()).isFalse();
            });
  }

  @Test
  void correctionNeedsAnAddressAndAReason() {
    UUID order = ORDERS.paid();

    assertThat(List.of("{\"reason\":\"typo\"}", "{\"to\":\"a@b.example\"}"))
        .map(body -> post("/orders/" + order + "/corrections", body).status())
        .containsOnly(400);
    assertThat(ORDERS.correctionsOf(order)).isEmpty();
  }

  private static String recipientOf(UUID email) {
    return JsonMapper.shared()
        .readTree(PROVIDER.callsOf(email).getLast().getBodyAsString())
        .get("to")
        .asString();
  }

  private static boolean isListed(CorrectedOrders list, UUID order) {
    return list.lookUp(Stream.of(order)).isListed(order);
  }
}
