package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.serviceclient.ServiceClient.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** "Where is my email?", and sending it again. */
@Tag("slow")
@Tag("sql")
class OrderHistoryIT extends RunningService {

  private final UUID event = UUID.randomUUID();

  @BeforeEach
  void clearResends() {
    jdbc.sql("delete from resend").update();
  }

  @Test
  void sentEmailHasItsFullTimeline() {
    UUID order = paidOrder(event);
    awaitSent(event);

    JsonNode history = history(order);

    assertThat(steps(history))
        .containsExactly("ORDERED", "PAID", "PUBLISHED", "RECEIVED", "ACCEPTED");
    assertThat(history.toString())
        .contains("partition ", "message message-" + event, "s***@pelanggan.example")
        .doesNotContain(OrderPaidRecords.ADDRESS);
    assertThat(history.get("waits")).isEmpty();
  }

  @Test
  void whatHasNotHappenedIsNamedWithItsReason() {
    assertThat(waits(ORDERS.order(null))).isEqualTo("its payment");
    UUID paid = ORDERS.order(Instant.now());
    assertThat(waits(paid)).contains("to read it from Kafka");
    ORDERS.waits(paid, "the relays, which sari has paused: a move");
    assertThat(waits(paid)).isEqualTo("the relays, which sari has paused: a move");
    PROVIDER.asksForAPause(429, "60");
    UUID order = paidOrder(event);
    eventually().until(() -> waits(order).equals("the provider's rate limit or quota"));
    assertThat(history(order).at("/waits/0/until").isNull()).isFalse();
  }

  @Test
  void eventMayBeLostWhileReconciliationIsOff() {
    // The constraint keeps this instance from switching verification on again.
    jdbc.sql(
            "alter table ledger_checkpoint add constraint held check (server is null) not valid; update ledger_checkpoint set server = null")
        .update();
    try {
      assertThat(waits(ORDERS.order(Instant.now()))).contains("or lost; reconciliation is off");
    } finally {
      jdbc.sql(
              "alter table ledger_checkpoint drop constraint held; update ledger_checkpoint set server = ledger_server()")
          .update();
    }
  }

  @Test
  void deadLetterWaitsForAnOperator() {
    PROVIDER.answers(422);
    UUID order = paidOrder(event);
    awaitDeadLetter(event, "OPEN REJECTED");

    assertThat(steps(history(order))).contains("PAID", "FAILED", "GIVEN_UP");
    assertThat(waits(order))
        .isEqualTo("an operator to resolve dead letter " + idOf(event) + " (REJECTED)");
  }

  @Test
  void showsStoredHistoryWhileOrderServiceIsUnavailable() {
    UUID order = paidOrder(event);
    awaitSent(event);
    ORDERS.failsFor(order);

    JsonNode history = history(order);

    assertThat(steps(history)).containsExactly("PAID", "PUBLISHED", "RECEIVED", "ACCEPTED");
    assertThat(history.get("note").asString()).startsWith("The history may be incomplete");
    assertThat(operator().call("GET", "/orders/" + UUID.randomUUID(), null).status())
        .isEqualTo(404);
    assertThat(operator().call("GET", "/orders/x", null).status()).isEqualTo(400);
  }

  @Test
  void searchesSayWhichListsOrderServiceHasCutOff() {
    ORDERS.cutsOffListsOf("busy@example.com");

    for (String name : List.of("busy", "quiet")) {
      JsonNode orders = get("/orders?customer=" + name + "@example.com");
      JsonNode search = get("/search?q=" + name + "@example.com");
      assertThat(
              List.of(
                  orders.required("moreEmails").asBoolean(),
                  orders.required("moreRejectedReports").asBoolean(),
                  search.required("moreRejectedReports").asBoolean(),
                  search.required("moreOtherDomains").asBoolean()))
          .containsOnly(name.equals("busy"));
    }
  }

  @Test
  void ordersAreFoundByTheCustomersAddress() {
    UUID order = ORDERS.paid();
    assertThat(get("/orders?customer=" + OrderPaidRecords.ADDRESS).toString())
        .contains(order.toString())
        .doesNotContain(OrderPaidRecords.ADDRESS);
    assertThat(operator().call("GET", "/orders?customer=nobody", null).status()).isEqualTo(400);
    String search = "/orders?customer=" + OrderPaidRecords.ADDRESS;
    assertThat(get(search).required("moreOrders").asBoolean()).isFalse();
    ORDERS.hasSeveralPagesOfOrders("big@example.com");
    assertThat(get("/orders?customer=big@example.com").required("moreOrders").asBoolean()).isTrue();
  }

  @Test
  void searchThatOrderServiceRejectsIsABadRequest() {
    ORDERS.rejectsSearch("customerEmail", "ani@example.com.");
    ORDERS.rejectsSearch("orderNumber", "invalid");

    Response byAddress = operator().call("GET", "/orders?customer=ani@example.com.", null);

    assertThat(byAddress.status()).isEqualTo(400);
    assertThat(byAddress.text()).contains("customer: must be an email address");
    assertThat(operator().call("GET", "/orders?orderNumber=invalid", null).status()).isEqualTo(400);
  }

  @Test
  void addressIsShownOnAnAuditedRequest() {
    UUID order = paidOrder(event);

    assertThat(get("/orders/" + order + "?full=true").toString())
        .contains(OrderPaidRecords.ADDRESS);

    assertThat(
            one(
                String.class,
                "select action from dead_letter_audit where filter = ?",
                "order " + order))
        .isEqualTo("SHOW");
    assertThat(anonymous().call("GET", "/orders/" + order, null).status()).isEqualTo(401);
  }

  @Test
  void emailIsSentAgainToACorrectedAddressAndASecondClickSendsNoThird() throws Exception {
    UUID order = paidOrder(event);
    awaitSent(event);
    UUID key = UUID.randomUUID();
    String click =
        "{\"to\":\"siti@neu.example\",\"reason\":\"mistyped\",\"key\":\"%s\"}".formatted(key);

    assertThat(inParallel(3, () -> post("/orders/" + order + "/emails", click).status()))
        .containsOnly(200);
    awaitSent(key);
    assertThat(PROVIDER.callsOf(key))
        .singleElement()
        .satisfies(call -> assertThat(call.getBodyAsString()).contains("siti@neu.example"));
    JsonNode history = history(order);
    assertThat(steps(history)).contains("SENT_AGAIN").endsWith("ACCEPTED");
    assertThat(history.toString())
        .contains("operator resent the receipt email to s***@neu.example: mistyped");
    assertThat(PROVIDER.callsFor(event)).isEqualTo(1);
  }

  @Test
  void erasedResendNamesNoPlaceholder() {
    UUID order = orderWithAResend();

    jdbc.sql("update resend set reason = 'erased', recipient = 'erased@kabar.invalid'").update();

    assertThat(history(order).toString())
        .doesNotContain("kabar.invalid")
        .contains("Sent again by operator");
    assertThat(get("/emails").toString()).doesNotContain("erased@kabar.invalid");
  }

  @Test
  void expiredOrderShowsNeitherTheAddressNorTheReasonOfAResend() {
    UUID order = orderWithAResend();
    assertThat(history(order).toString()).contains("s***@kerja.example", "Siti phoned");

    ORDERS.showsExpiry(order, Instant.now());
    ORDERS.directory().expired(order);

    assertThat(history(order).toString())
        .doesNotContain("kerja.example", "Siti phoned")
        .contains("Sent again by operator");
    assertThat(get("/search?q=" + order).at("/matches/0/mostUrgent/recipient").asString())
        .isEqualTo("(address expired)");
  }

  /** The resend replaces a dead letter, whose audit entry repeats its reason. */
  private UUID orderWithAResend() {
    PROVIDER.answers(422);
    UUID order = paidOrder(event);
    awaitDeadLetter(event, "OPEN REJECTED");
    PROVIDER.accepts();
    UUID key = UUID.randomUUID();
    post(
            "/orders/" + order + "/emails/" + event + "/send-again",
            "{\"to\":\"siti@kerja.example\",\"reason\":\"Siti phoned\",\"key\":\"%s\"}"
                .formatted(key))
        .expect(200);
    awaitSent(key);
    return order;
  }

  @Test
  void resendDoesNotMapTheCorrectedDomainToAnother() {
    UUID order = paidOrder(event);
    awaitSent(event);
    UUID key = UUID.randomUUID();

    post(
        "/orders/" + order + "/emails",
        "{\"to\":\"ani@straße.example\",\"reason\":\"mistyped\",\"key\":\"%s\"}".formatted(key));

    awaitSent(key);
    assertThat(PROVIDER.callsOf(key).getFirst().getBodyAsString()).contains("ani@straße.example");
  }

  @Test
  void resendLimitsNameTheirFix() {
    UUID order = paidOrder(event);
    awaitSent(event);
    String why = "{\"reason\":\"asked for\"}";
    String emails = "/orders/" + order + "/emails";
    assertThat(post(emails, "{}").text()).contains("reason: required");
    assertThat(post(emails, "{\"to\":\"siti\",\"reason\":\"x\"}").text())
        .contains("must be one address");
    assertThat(post(emails, why).status()).isEqualTo(200);

    eventually().until(() -> history(order).get("waits").isEmpty());
    assertThat(post(emails, why).text()).contains("less than a minute ago");

    for (int before = 1; before < 5; before++) {
      jdbc.sql("insert into resend select gen_random_uuid(), ?, now(), 'o', 'r', 'x'")
          .param(order)
          .update();
    }
    jdbc.sql("update resend set at = now() - interval '2 minutes'").update();
    Response most = post(emails, why);
    assertThat(most.status()).isEqualTo(429);
    assertThat(most.text()).contains("notification.resend.per-order");
    assertThat(post("/orders/" + ORDERS.order(null) + "/emails", why).text()).contains("not paid");
  }

  @Test
  void rejectedEmailIsDiscardedWhereItIsSentToAnotherAddress() {
    PROVIDER.answers(422);
    UUID order = paidOrder(event);
    awaitDeadLetter(event, "OPEN REJECTED");
    PROVIDER.reset();
    UUID key = UUID.randomUUID();

    post(
        "/orders/" + order + "/emails",
        "{\"to\":\"siti@neu.example\",\"reason\":\"mistyped\",\"key\":\"%s\"}".formatted(key));

    awaitSent(key);
    assertThat(deadLetterOf(event)).isEqualTo("DISCARDED REJECTED");
    records().paid(event, order); // the relay repeats it
    UUID behind = UUID.randomUUID();
    records().paid(behind, order);
    awaitSent(behind);
    assertThat(PROVIDER.callsFor(event)).isZero();
  }

  @Test
  void correctingADottedCapitalIDiscardsTheBounce() {
    PROVIDER.answers(422);
    UUID order = paidOrder(event);
    awaitDeadLetter(event, "OPEN REJECTED");
    jdbc.sql("update dead_letter set cause = 'BOUNCED' where event_id = ?").param(event).update();
    ORDERS.hasCustomer(order, "İpek@example.com");
    PROVIDER.reset();
    UUID key = UUID.randomUUID();

    post(
        "/orders/" + order + "/emails",
        "{\"to\":\"ipek@example.com\",\"reason\":\"mistyped\",\"key\":\"%s\"}".formatted(key));

    awaitSent(key);
    assertThat(deadLetterOf(event)).isEqualTo("DISCARDED BOUNCED");
  }

  @Test
  void rejectsAResendWhileTheOriginalIsPending() {
    PROVIDER.asksForAPause(429, "60");
    UUID order = paidOrder(event);
    eventually().until(() -> waits(order).equals("the provider's rate limit or quota"));
    String why = "{\"reason\":\"asked for\"}";

    assertThat(post("/orders/" + order + "/emails", why).text()).contains("still pending");
    UUID notArrived = ORDERS.order(Instant.now());
    assertThat(post("/orders/" + notArrived + "/emails", why).status()).isEqualTo(409);
    activateSending();
    PROVIDER.reset();
    awaitSent(event);
    String taken = "{\"reason\":\"asked for\",\"key\":\"%s\"}".formatted(event);
    assertThat(post("/orders/" + order + "/emails", taken).text()).contains("use a new UUID");
  }

  @Test
  void failedResendCanBeReplayed() {
    UUID order = paidOrder(event);
    awaitSent(event);
    PROVIDER.answers(422);
    UUID key = UUID.randomUUID();
    post(
        "/orders/" + order + "/emails", "{\"reason\":\"asked for\",\"key\":\"%s\"}".formatted(key));
    awaitDeadLetter(key, "OPEN REJECTED");
    PROVIDER.reset();

    assertThat(post("/dead-letters/" + idOf(key) + "/replay", "{}").status()).isEqualTo(200);
    awaitDeadLetter(key, "RESOLVED REJECTED");
  }

  @Test
  void examplePreviewKeepsDecimalsAsWritten(@Autowired JsonMapper requestBodies) {
    assertThat(requestBodies.readValue("{\"total\":15000000.00}", Object.class))
        .hasToString("{total=15000000.00}");
  }

  private JsonNode history(UUID order) {
    return get("/orders/" + order);
  }

  private String waits(UUID order) {
    return history(order).at("/waits/0/why").asString("");
  }

  private static List<String> steps(JsonNode history) {
    return history.get("steps").valueStream().map(step -> step.get("step").asString()).toList();
  }
}
