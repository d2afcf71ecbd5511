package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.ServiceWithWebhooks;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Support can help with a message that the shop has written, and cannot take over an account. */
@Tag("slow")
@Tag("sql")
class MessageHistoryIT extends ServiceWithWebhooks {

  private static final String LINK = "https://shop.example/reset/z0ne";

  private final UUID resendId = UUID.randomUUID();
  private final String reference = "R/" + UUID.randomUUID();

  @BeforeEach
  void clearResends() {
    jdbc.sql("delete from resend").update();
  }

  @Test
  void messageWithAReferenceIsFoundPreviewedAndResentElsewhere() {
    GivenRequestedEmail receipt = published(GivenRequestedEmail.message(reference, LINK));
    awaitSent(receipt.eventId);

    assertThat(get("/orders?orderNumber=" + reference).at("/emails/0/id").asString())
        .isEqualTo(receipt.id.toString());
    assertThat(get("/orders/" + receipt.id).path("reference").asString()).isEqualTo(reference);
    assertThat(get("/orders/" + receipt.id).toString())
        .contains("The message was")
        .doesNotContain("message email");
    JsonNode preview = get(pathOf(receipt) + "/preview");
    assertThat(preview.path("text").asString()).isEqualTo(LINK);
    assertThat(preview.path("message").asBoolean()).isTrue();

    operator()
        .post(pathOf(receipt) + "/send-again", Map.of("key", resendId, "to", "budi@example.com"));

    awaitSent(resendId);
    assertThat(PROVIDER.callsOf(resendId).getFirst().getBodyAsString())
        .contains("budi@example.com", LINK)
        .doesNotContain("X-Entity-Ref-ID");
  }

  @Test
  void privateMessageThatWasSentHasNoPreviewAndNoResend() {
    GivenRequestedEmail reset = published(GivenRequestedEmail.message(null, LINK));
    awaitSent(reset.eventId);
    String again = "{\"key\": \"" + resendId + "\", \"reason\": \"lost\"}";

    JsonNode shown = get("/orders/" + reset.id).at("/emails/0");
    assertThat(shown.get("private").asBoolean()).isTrue();
    assertThat(shown.get("actions")).isEmpty();
    assertThat(PROVIDER.callsOf(reset.eventId).getFirst().getBodyAsString())
        .contains(LINK, "X-Entity-Ref-ID");
    assertThat(
            List.of(
                operator().call("GET", pathOf(reset) + "/preview", null),
                post("/orders/" + reset.id + "/emails", again),
                post(pathOf(reset) + "/send-again", again)))
        .allSatisfy(
            response -> assertThat(response.expect(409).text()).contains("private-message"));
  }

  @Test
  void rejectedPrivateMessageHasAMaskedErrorAndIsReplayedOnlyToItsRecipient() {
    PROVIDER.answers(422, "{\"message\": \"spam link " + LINK + "\"}");
    GivenRequestedEmail reset = privateWithAFile();
    awaitDeadLetter(reset.eventId, "OPEN REJECTED");
    PROVIDER.reset();

    for (String view : List.of("/orders/" + reset.id, "/dead-letters/" + idOf(reset.eventId))) {
      assertThat(get(view + "?full=true").toString()).contains("422").doesNotContain("z0ne");
    }
    assertThat(get("/orders/" + reset.id).at("/emails/0/actions").toString())
        .isEqualTo("[\"SEND_AGAIN\",\"MARK_HANDLED\"]");
    operator()
        .call(
            "POST",
            pathOf(reset) + "/send-again",
            Map.of("key", resendId, "to", "budi@example.com"))
        .expect(409);

    operator().post(pathOf(reset) + "/send-again", Map.of("key", resendId));

    awaitSent(reset.eventId);
    assertThat(PROVIDER.callsOf(reset.eventId).getFirst().getBodyAsString())
        .contains(GivenRequestedEmail.WAREHOUSE, LINK, "application/pdf");
  }

  @Test
  void bouncedPrivateMessageIsReplayedToItsRecipient() {
    GivenRequestedEmail reset = privateWithAFile();
    awaitSent(reset.eventId);
    report("r" + reset.eventId, "bounced", messageOf(reset.eventId));
    awaitDeadLetter(reset.eventId, "OPEN BOUNCED");

    post(
            "/dead-letters/" + idOf(reset.eventId) + "/replay",
            "{\"force\":true,\"reason\":\"mailbox created\"}")
        .expect(200);

    UUID replay =
        one(UUID.class, "select event_id from resend where original_id = ?", reset.eventId);
    awaitSent(replay);
    assertThat(PROVIDER.callsOf(replay).getFirst().getBodyAsString())
        .contains(GivenRequestedEmail.WAREHOUSE, LINK, "X-Entity-Ref-ID", "application/pdf");
  }

  @Test
  void subjectIsOneLineWithoutAddressesAndIsHiddenFromAReader() {
    GivenRequestedEmail receipt = GivenRequestedEmail.message(reference, LINK);
    awaitSent(published(receipt).eventId);
    receipt.message.put("subject", "Hello\u001b\n\u202eani@example.com");
    ORDERS.requested(receipt);

    for (String view :
        List.of(
            "/emails",
            "/search?q=" + reference,
            "/orders?orderNumber=" + reference,
            "/orders/" + receipt.id)) {
      assertThat(anonymous().as("agent", "secret").get(view).findValuesAsString("subject"))
          .as(view)
          .contains("Hello ***@***");
      assertThat(anonymous().as("tamu", "look").get(view).toString())
          .contains(receipt.eventId.toString())
          .doesNotContain("Hello");
    }
  }

  @Test
  void searchShowsEachLatestStateWithOneLookUpAndNoDownload() {
    GivenRequestedEmail resent = published(GivenRequestedEmail.message(reference, LINK));
    awaitSent(resent.eventId);
    operator()
        .post(pathOf(resent) + "/send-again", Map.of("key", resendId, "to", "budi@example.com"));
    awaitSent(resendId);
    ORDERS.requested(GivenRequestedEmail.message(reference, "not received yet"));
    GivenRequestedEmail old = GivenRequestedEmail.message(reference, "pruned");
    old.event.put("occurredAt", "2020-01-01T00:00:00Z");
    ORDERS.requested(old);
    String aboutIt = ".*(" + resent.eventId + "|" + old.eventId + ").*";

    for (String search : List.of("/search?q=", "/orders?orderNumber=")) {
      int before = ORDERS.requestsFor(aboutIt);

      assertThat(get(search + reference).findValues("latest"))
          .map(row -> row.get("situation").asString() + " " + row.get("recipient").asString())
          .containsExactlyInAnyOrder(
              "SENT b***@example.com", "WAITING g***@toko.example", "PRUNED g***@toko.example");
      assertThat(ORDERS.requestsFor(aboutIt)).isEqualTo(before + 1);
    }
  }

  @Test
  void rejectedRequestIsFoundByItsReferenceAndByItsInvalidAddress() {
    ORDERS.directory().rejectedEmail(reference, "ani@@gmail");

    assertThat(List.of("orderNumber=" + reference, "customer=ani@@gmail"))
        .allSatisfy(
            query ->
                assertThat(
                        get("/orders?" + query)
                            .at("/otherRejectedReports/0/emailReference")
                            .asString())
                    .isEqualTo(reference));
  }

  @Test
  void readerIsNotOfferedOtherDomains() {
    GivenRequestedEmail mistyped = GivenRequestedEmail.message(null, LINK);
    mistyped.event.put("customerEmail", resendId + "@gmial.com");
    ORDERS.requested(mistyped);
    String search = "/search?partialAddresses=true&q=" + resendId + "@gmail.com";

    assertThat(
            anonymous()
                .as("agent", "secret")
                .get(search)
                .at("/otherDomains/0/recipient")
                .asString())
        .endsWith("***@gmial.com");
    assertThat(anonymous().as("tamu", "look").get(search).get("otherDomains")).isEmpty();
  }

  @Test
  void bccRecipientIsMarkedAndFollowsTheMainOne() {
    GivenRequestedEmail main = published(GivenRequestedEmail.message(reference, LINK));
    awaitSent(main.eventId);
    UUID between = records().paid();
    awaitSent(between);
    GivenRequestedEmail bcc = published(GivenRequestedEmail.message(reference, LINK));
    awaitSent(bcc.eventId);
    ORDERS.directory().sameMessage(main.eventId, bcc.eventId);

    assertThat(get("/emails").findValuesAsString("id"))
        .map(UUID::fromString)
        .containsSubsequence(between, main.eventId, bcc.eventId);
    for (String search : List.of("/search?q=", "/orders?orderNumber=")) {
      JsonNode found = get(search + reference);
      assertThat(found.findValuesAsString("ccOrBcc")).containsExactly("false", "true");
      assertThat(found.findValuesAsString("copy")).containsOnly("false");
    }
    assertThat(
            anonymous()
                .as("tamu", "look")
                .get("/orders/" + bcc.id)
                .at("/emails/0/ccOrBcc")
                .asBoolean())
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"From: z0ne@localhost, 1", "Subject: No sender, 0"})
  void replacedSenderIsADetailWithoutTheAddressAndNoWarning(String header, int steps) {
    GivenRequestedEmail message = GivenRequestedEmail.mime("ani@example.com");
    ORDERS.requested(message);
    ORDERS.files().mime(message.eventId, header + "\r\nTo: ani@example.com\r\n\r\nHi\r\n");
    message.publishTo(records());
    awaitSent(message.eventId);

    JsonNode history = get("/orders/" + message.id + "?full=true");

    assertThat(history.toString()).doesNotContain("WARNING", "z0ne");
    assertThat(history.get("steps"))
        .filteredOn(step -> step.get("step").asString().equals("SENDER_REPLACED"))
        .hasSize(steps)
        .allMatch(
            step ->
                step.get("plain").isNull() && step.toString().contains("email.allowed-senders"));
  }

  @Test
  void deadLetterHasTheSubjectExceptForAReader() {
    GivenRequestedEmail receipt = published(GivenRequestedEmail.message(reference, LINK));
    awaitSent(receipt.eventId);
    operator().post(pathOf(receipt) + "/send-again", Map.of("key", resendId));
    awaitSent(resendId);
    report("r" + resendId, "bounced", messageOf(resendId));
    awaitDeadLetter(resendId, "OPEN BOUNCED");

    for (String view :
        List.of("/dead-letters?orderId=" + receipt.id, "/dead-letters/" + idOf(resendId))) {
      assertThat(get(view).findValue("subject")).isEqualTo(receipt.message.get("subject"));
      assertThat(anonymous().as("tamu", "look").get(view).findValue("subject").isNull()).isTrue();
    }
  }

  @Test
  void expiredMessageCannotBeResent() {
    GivenRequestedEmail receipt = published(GivenRequestedEmail.message(reference, LINK));
    awaitSent(receipt.eventId);
    receipt.event.put("messageBytes", 0);
    ORDERS.requested(receipt);

    assertThat(
            post("/orders/" + receipt.id + "/emails", "{\"reason\":\"lost\"}").expect(409).text())
        .contains("data-expired");
  }

  @Test
  void largeMessageWaitsInTheLaneOfLargeEmails() {
    GivenRequestedEmail large = GivenRequestedEmail.message(reference, LINK);
    large.event.put("messageBytes", 300_000);
    ORDERS.requested(large);
    ORDERS.withholdsMessage(large);
    large.publishTo(records());

    eventually()
        .until(
            () ->
                one(
                    Boolean.class,
                    "select exists (select from inbox where event_id = ? and large and due_at > now())",
                    large.eventId));
    assertThat(PROVIDER.callsOf(large.eventId)).isEmpty();
    jdbc.sql("delete from inbox where event_id = ?").param(large.eventId).update();
  }

  private GivenRequestedEmail published(GivenRequestedEmail message) {
    ORDERS.requested(message);
    message.publishTo(records());
    return message;
  }

  private GivenRequestedEmail privateWithAFile() {
    GivenRequestedEmail message = GivenRequestedEmail.message(null, LINK);
    message.event.put("attachmentCount", 1).put("attachmentBytes", 3);
    ORDERS.requested(message);
    ORDERS.files().stored(message.eventId, 1);
    message.publishTo(records());
    return message;
  }

  private static String pathOf(GivenRequestedEmail message) {
    return "/orders/" + message.id + "/emails/" + message.eventId;
  }
}
