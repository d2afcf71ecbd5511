package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.faulttesting.history.Figures;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.systemtests.Shop.Purchase;
import id.kabar.testservers.OnlyInProof;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** The history check accounts for what operators do; it runs after the test. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    coveredBy = {"HistoryCheckTest", "ModelIT"})
class OperatorActionsCheckIT {

  private static final Map<String, Object> REASON = Map.of("reason", "test");

  @Test
  void countsRefundsAndShipmentsAndPreviewsThem(Kabar kabar) {
    int before = kabar.figures().mailed();
    String order = "/orders/" + kabar.shop().buy().orderId();
    ServiceClient orders = kabar.shop().orders();

    orders.post(order + "/shipments", Map.of("reference", "S-1"));
    String refund =
        orders
            .post(order + "/refunds", Map.of("reference", "R-1", "amount", 100_000))
            .required("eventId")
            .asString();
    kabar.awaitEmail(refund);

    JsonNode preview = kabar.operator().service().get(order + "/emails/" + refund + "/preview");
    assertThat(preview.get("text").asString())
        .contains("This refund: Rp 1.000")
        .isEqualTo(kabar.provider().delivered(refund).messages().getFirst().get("text").asString());
    assertThat(kabar.settle().figures().mailed()).isEqualTo(before + 3);
  }

  @Test
  void countsDiscardedErasedAndResentEmailsAndIgnoresTestEmails(Kabar kabar) throws Exception {
    ServiceClient notifications = kabar.operator().service();
    Figures before = kabar.figures();
    Purchase resent = kabar.shop().buy();
    kabar.awaitState(kabar.eventOf(resent), "SENT");
    kabar.awaitPublished();

    notifications.post("/orders/" + resent.orderId() + "/emails", REASON);
    assertThat(
            notifications
                .post("/email/test", Map.of("to", "me@example.com"))
                .get("accepted")
                .asBoolean())
        .isTrue();
    notifications.post("/provider/pause", REASON);
    Purchase discarded = kabar.shop().buy();
    Purchase erased = kabar.shop().buy();
    kabar.awaitPublished();
    Kabar.patiently("both emails are waiting")
        .untilAsserted(
            () ->
                assertThat(notifications.get("/waiting-emails").toString())
                    .contains(kabar.eventOf(discarded), kabar.eventOf(erased)));
    notifications.post("/waiting-emails/" + kabar.eventOf(discarded) + "/discard", REASON);
    Script.Run erase = Script.run(kabar, "./kabar", "erase", "--address", erased.email());
    assertThat(erase.code()).as(erase.output()).isZero();
    notifications.post("/provider/resume", REASON);

    Figures after = kabar.settle().figures();
    assertThat(after.mailed() - before.mailed()).isEqualTo(2);
    assertThat(after.withheld() - before.withheld()).isEqualTo(2);
  }

  @Test
  void acceptsEmailsThatWentToAnErasedFormerAddress(Kabar kabar) throws Exception {
    int before = kabar.figures().mailed();
    ServiceClient orders = kabar.shop().orders();
    String number = UUID.randomUUID().toString();
    String stranger = number + "@example.com";
    JsonNode order =
        orders.post(
            "/payments",
            Map.of("orderNumber", number, "customerEmail", stranger, "totalAmount", 100_000));
    var message = Map.of("subject", "Welcome", "text", "Hello");
    JsonNode ofOrder =
        orders.post(
            "/emails", Map.of("key", "of-" + number, "orderNumber", number, "message", message));
    JsonNode alone =
        orders.post(
            "/emails",
            Map.of("key", number, "to", stranger, "reference", "W-1", "message", message));
    kabar.awaitState(ofOrder.required("eventId").asString(), "SENT");
    kabar.awaitState(alone.required("eventId").asString(), "SENT");

    ServiceClient notifications = kabar.operator().service();
    var correction = Map.of("to", "right-" + stranger, "reason", "test");
    notifications.post(
        "/orders/%s/corrections".formatted(order.required("id").asString()), correction);
    notifications.post("/orders/%s/emails".formatted(alone.required("id").asString()), correction);
    Script.Run erase =
        Script.run(kabar, "./kabar", "erase", "--address", stranger, "--former-only");
    assertThat(erase.code()).as(erase.output()).isZero();

    assertThat(kabar.settle().figures().mailed()).isEqualTo(before + 4);
  }
}
