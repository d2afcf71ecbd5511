package id.kabar.notification.orderservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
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
