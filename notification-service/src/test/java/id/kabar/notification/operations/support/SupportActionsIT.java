package id.kabar.notification.operations.support;

import static id.kabar.notification.OrderPaidRecords.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.operations.maintenance.Pruning;
import id.kabar.notification.recovery.redelivery.Arrivals;
import id.kabar.notification.status.Delay;
import id.kabar.notification.status.Situation;
import id.kabar.notification.status.Situations;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.serviceclient.ServiceClient.Response;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import tools.jackson.databind.JsonNode;

/** The advice for each email, and its actions as the support role uses them. */
@Tag("slow")
class SupportActionsIT extends ServiceWithWebhooks {

  private static final String RIGHT = "siti@neu.example";
  private static final String NO_SUCH_USER = "550 5.1.1 User unknown";
  private static final String FULL = "552 5.2.2 Over quota";

  private final UUID order = ORDERS.paid();
  private final UUID receipt = UUID.randomUUID();
  private int sequence = 1;

  @Autowired Situations situations;
  @Autowired Pruning pruning;
  @Autowired Arrivals arrivals;
  @Autowired DeadLetterQueries deadLetterQueries;

  @BeforeAll
  static void addKind() throws IOException {
    GivenRequestedEmail.withLowStock(TEMPLATES);
  }

  @BeforeEach
  void clearResends() {
    jdbc.sql("delete from resend").update();
  }

  @Test
  void correctionSendsEveryRejectedEmailOfTheCustomerOnceAndInOrder() throws Exception {
    bounce(sentReceipt(), NO_SUCH_USER);
    UUID rejected = rejected(request(ADDRESS), "No such user");
    UUID full = bounce(sent(request(ADDRESS)), FULL);
    UUID delivered = sent(request(ADDRESS));
    UUID warehouse = bounce(sent(request(GivenRequestedEmail.WAREHOUSE)), NO_SUCH_USER);
    UUID unknown = unknown(request(ADDRESS));
    assertAdvice(
        receipt,
        "ADDRESS_UNKNOWN",
        "This address does not exist.",
        "CORRECT_ADDRESS",
        "MARK_HANDLED");
    assertAdvice(
        rejected,
        "ADDRESS_UNKNOWN",
        "This address does not exist.",
        "CORRECT_ADDRESS",
        "MARK_HANDLED");
    assertAdvice(
        full, "MAILBOX_FULL", "The customer's mailbox is full.", "SEND_AGAIN", "MARK_HANDLED");
    ORDERS.showsCorrection(order, RIGHT);

    assertThat(inParallel(3, () -> correct().status())).containsOnly(200);

    List<UUID> resends =
        List.of(replacementOf(receipt), replacementOf(rejected), replacementOf(full));
    resends.forEach(this::awaitSent);
    assertThat(
            PROVIDER.all().stream()
                .filter(call -> call.getBodyAsString().contains(RIGHT))
                .sorted(Comparator.comparing(LoggedRequest::getLoggedDate))
                .map(call -> call.getHeader("Idempotency-Key")))
        .zipSatisfy(resends, (key, resend) -> assertThat(key).contains(resend.toString()));
    assertThat(resendsOfOrder()).isEqualTo(3);
    assertAdvice(receipt, "REPLACED", "Sent again to the corrected address.");
    assertAdvice(rejected, "REPLACED", "Sent again to the corrected address.");
    assertThat(List.of(delivered, warehouse, unknown))
        .map(each -> advice(each).path("situation").asString())
        .containsExactly("SENT", "ADDRESS_UNKNOWN", "OUTCOME_UNKNOWN");
    assertThat(plainSteps(receipt))
        .containsExactly(
            "Order paid",
            "Queued",
            "Accepted by the email provider",
            "Not delivered: the address does not exist");
    arrived(unknown).expect(200);
  }

  @Test
  void repeatedCorrectionCompletesAFailedOneButDoesNotResendWhatBouncedAgain() {
    bounce(sentReceipt(), NO_SUCH_USER);
    ORDERS.failsForEventsOf(order);
    assertThat(correct().expect(503).text())
        .contains("corrected, but this request sent nothing again");
    ORDERS.showsCorrection(order, RIGHT);
    assertAdvice(
        receipt,
        "ADDRESS_UNKNOWN",
        "It did not reach the old address, and has not been sent to the corrected one yet.",
        "SEND_AGAIN",
        "MARK_HANDLED");

    correct().expect(200);
    UUID second = bounce(awaited(replacementOf(receipt)), NO_SUCH_USER);
    correct().expect(200);

    assertThat(resendsOfOrder()).isOne();
    assertAdvice(
        second,
        "ADDRESS_UNKNOWN",
        "This address does not exist.",
        "CORRECT_ADDRESS",
        "MARK_HANDLED");
    ORDERS.showsCorrection(order, "siti@third.example");
    correct().expect(200);
    assertThat(bodyOf(awaited(replacementOf(second)))).contains("siti@third.example");
  }

  @Test
  void nothingIsResentForAnHourWhileTheOutcomesOfARestoreAreUnread() {
    bounce(sentReceipt(), NO_SUCH_USER);
    ORDERS.showsCorrection(order, RIGHT);
    String forced = "{\"force\":true,\"reason\":\"checked\"}";
    // The constraint keeps this instance from finishing the recovery.
    jdbc.sql(
            "alter table outcome_recovery add constraint held check (wanted_at is not null) not valid; update outcome_recovery set wanted_at = now()")
        .update();
    try {
      assertThat(
              List.of(
                  sendAgain(receipt, UUID.randomUUID(), ",\"acceptDuplicate\":true"),
                  post("/orders/" + order + "/emails", "{\"reason\":\"requested\"}"),
                  post("/dead-letters/" + idOf(receipt) + "/replay", forced),
                  post(
                      "/dead-letters/replay",
                      forced.replace("}", ",\"ids\":[" + idOf(receipt) + "]}"))))
          .allSatisfy(each -> assertThat(each.expect(409).text()).contains("ledger-being-checked"));
      assertThat(correct().expect(409).text())
          .contains("ledger-being-checked", "corrected, but this request sent nothing again");
      assertThat(resendsOfOrder()).isZero();

      jdbc.sql("update outcome_recovery set wanted_at = now() - interval '1 hour'").update();
      correct().expect(200);
    } finally {
      jdbc.sql("alter table outcome_recovery drop constraint held").update();
    }
    awaitSent(replacementOf(receipt));
  }

  @Test
  void emailThatIsRejectedDuringACorrectionCanBeSentAgain() {
    correctDuringRejectionOfReceipt();
    assertAdvice(
        receipt,
        "ADDRESS_UNKNOWN",
        "It did not reach the old address, and has not been sent to the corrected one yet.",
        "SEND_AGAIN",
        "MARK_HANDLED");

    sendAgain(receipt, UUID.randomUUID(), "").expect(200);

    UUID second = bounce(awaited(replacementOf(receipt)), NO_SUCH_USER);
    assertThat(bodyOf(second)).contains(RIGHT);
    assertAdvice(receipt, "REPLACED", "Sent again to the corrected address.");
    assertAdvice(
        second,
        "ADDRESS_UNKNOWN",
        "This address does not exist.",
        "CORRECT_ADDRESS",
        "MARK_HANDLED");
  }

  @Test
  void enteringTheAddressAgainSendsWhatWasRejectedDuringTheCorrectionOnce() {
    correctDuringRejectionOfReceipt();

    correct().expect(200);
    correct().expect(200);

    assertThat(resendsOfOrder()).isOne();
    assertThat(bodyOf(awaited(replacementOf(receipt)))).contains(RIGHT);
  }

  @Test
  void emailThatOnlyTheCorrectedAddressHasReceivedIsSimplySent() {
    correctAfterFailedCall(503);

    activateSending();

    assertThat(bodyOf(awaited(receipt))).contains(RIGHT);
    assertShown(receipt, false, false, "s***@neu.example");
    assertThat(summaryOf(receipt)).startsWith("The email provider accepted it");
  }

  @Test
  void callWithAnUnknownOutcomeMayHaveReachedTheOldAddress() {
    correctAfterFailedCall(500);
    assertThat(summaryOf(receipt))
        .isEqualTo(
            "It may have arrived, possibly at the old address; Kabar will retry automatically, so do not send it again.");

    activateSending();

    assertShown(awaited(receipt), false, true, "s***@neu.example");
    assertThat(List.of(summaryOf(receipt), get("/orders/" + order).required("verdict").asString()))
        .allMatch(text -> text.contains("may have gone to either address"));
  }

  @Test
  void resendThatIsClaimedBeforeTheCorrectionsResponseGoesToTheNewAddress() {
    UUID resend = waitingResendOfReceipt();
    var committed = new CompletableFuture<Void>();
    var sent = new CompletableFuture<Void>();
    ORDERS.beforeRespondingToCorrection(
        order,
        () -> {
          ORDERS.showsCorrection(order, RIGHT);
          committed.complete(null);
          sent.join();
        });
    var correction = CompletableFuture.supplyAsync(this::correct, Thread::startVirtualThread);
    try {
      eventually().until(committed::isDone);
      activateSending();
      awaitSent(resend);
    } finally {
      sent.complete(null);
    }

    assertThat(bodyOf(resend)).contains(RIGHT);
    assertThat(correction.join().expect(200).text()).contains("\"resent\":1");
    assertThat(summaryOf(receipt)).isEqualTo("Sent again to the corrected address.");
    assertThat(advice(resend).required("resentTo").asString()).isEqualTo("s***@neu.example");
  }

  @Test
  void resendThatMissedTheShopsCorrectionIsShownAtTheOldAddress() {
    UUID resend = waitingResendOfReceipt();
    showCorrection(RIGHT); // not yet in the list of corrected orders
    assertThat(summaryOf(receipt)).isEqualTo("It is queued to be sent again.");

    activateSending();

    assertThat(bodyOf(awaited(resend))).contains(ADDRESS);
    assertThat(summaryOf(receipt)).isEqualTo("Sent again, but not to the current address.");
    assertShown(resend, true, false, "s***@pelanggan.example");
    assertThat(advice(resend).required("resentTo").asString()).isEqualTo("s***@pelanggan.example");
    assertThat(resentTo(RIGHT)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "a~@pelanggan.example, b_@pelanggan.example", // another mailbox with the same hash
    "siti@pelanggan.example, Siti@Pelanggan.example",
    "siti@bücher.example, siti@xn--bcher-kva.example",
    "siti@xn--bcher-kva.example, SITI@BÜCHER.example"
  })
  void correctionThatKeepsTheHashResendsNothingButOffersIt(String dead, String spelling) {
    ORDERS.hasCustomer(order, dead);
    UUID bounced = bounce(awaited(records().paidBy(dead, order)), NO_SUCH_USER);
    ORDERS.showsCorrection(order, spelling);

    assertThat(resentTo(spelling)).isZero();

    assertThat(resendsOfOrder()).isZero();
    assertAdvice(
        bounced,
        "ADDRESS_UNKNOWN",
        "This address does not exist.",
        "CORRECT_ADDRESS",
        "SEND_AGAIN",
        "MARK_HANDLED");
  }

  @Test
  void namedRecipientOfAMessageIsComparedByItsAddress() {
    GivenRequestedEmail email = request(ADDRESS);
    email.event.put("mime", true).put("messageBytes", 80).put("dataExpired", true);
    ORDERS
        .files()
        .mime(email.eventId, "Subject: Hi\r\nTo: Siti Rahayu <" + ADDRESS + ">\r\n\r\nHi\r\n");
    sentReceipt();
    sent(email);

    showCorrection(ADDRESS.replace("siti", "Siti"));
    assertThat(advice(email.eventId).required("beforeCorrection").asBoolean()).isFalse();
    showCorrection(RIGHT);
    assertThat(advice(email.eventId).required("beforeCorrection").asBoolean()).isTrue();
  }

  @Test
  void optOutOffersOnlyHandledAndNoCorrectionResendsIt() {
    bounce(sentReceipt(), "550 The recipient has unsubscribed");
    ORDERS.showsCorrection(order, RIGHT);

    correct().expect(200);

    assertThat(resendsOfOrder()).isZero();
    assertAdvice(
        receipt,
        "UNSUBSCRIBED",
        "The customer has unsubscribed, so the email provider did not send it.",
        "MARK_HANDLED");
    handled(receipt).expect(200);
    assertThat(advice(receipt).required("actions")).hasToString("[\"PREVIEW\"]");
  }

  @Test
  void limitStopsAllEmailsOfACorrectionOrNone() {
    bounce(sentReceipt(), NO_SUCH_USER);
    UUID second = bounce(sent(request(ADDRESS)), NO_SUCH_USER);
    ORDERS.showsCorrection(order, RIGHT);
    jdbc.sql(
            "insert into resend select gen_random_uuid(), ?, now(), 'o', 'r', 'x', gen_random_uuid() from generate_series(1, 100)")
        .param(UUID.randomUUID())
        .update();

    assertThat(correct().expect(429).text())
        .contains("sent nothing again", "in the last hour")
        .doesNotContain("resent");
    assertThat(resendsOfOrder()).isZero();

    jdbc.sql(
            "delete from resend where event_id in (select event_id from resend limit 1); delete from replay_request")
        .update();
    correct().expect(200);
    List.of(receipt, second).forEach(each -> awaitSent(replacementOf(each)));
    clearResends();
  }

  @Test
  void fullMailboxGetsOneResendFromSeveralPeopleAndOnlyThatOneCanFailAgain() throws Exception {
    bounce(sentReceipt(), FULL);

    assertThat(inParallel(3, () -> sendAgain(receipt, UUID.randomUUID(), "").status()))
        .containsExactlyInAnyOrder(200, 409, 409);

    UUID second = awaited(replacementOf(receipt));
    sendAgain(receipt, second, "").expect(200);
    assertThat(resendsOfOrder()).isOne();
    assertAdvice(receipt, "REPLACED", "Sent again to the same address.");
    assertThat(deadLetterOf(receipt)).startsWith("RESOLVED");
    bounce(second, FULL);
    assertAdvice(
        second, "MAILBOX_FULL", "The customer's mailbox is full.", "SEND_AGAIN", "MARK_HANDLED");
    assertThat(sendAgain(second, UUID.randomUUID(), "").expect(429).text())
        .contains("sent again less than a minute ago");
  }

  @Test
  void rejectedEmailIsReplayedOnceEvenIfTheRequestIsRetriedMuchLater() throws Exception {
    rejectedReceipt();
    UUID key = UUID.randomUUID();

    assertThat(inParallel(3, () -> sendAgain(receipt, key, "").status())).containsOnly(200);
    awaitSent(receipt);
    sendAgain(receipt, UUID.randomUUID(), "").expect(429);
    jdbc.sql("update replay_request set at = now() - interval '2 hours'").update();
    sendAgain(receipt, key, "").expect(200);

    assertThat(PROVIDER.callsFor(receipt)).isOne();
    assertThat(resendsOfOrder()).isZero();
    assertThat(audit(receipt)).containsExactly("agent REPLAY");
    assertThat(plainSteps(receipt)).contains("Sent again by agent");
    assertThat(support().call("POST", "/dead-letters/" + idOf(receipt) + "/replay", "{}").status())
        .isEqualTo(403);
  }

  @Test
  void unknownOutcomeIsClosedAsArrived() throws Exception {
    sentReceipt();
    UUID unknown = unknown(request(ADDRESS));
    assertAdvice(
        unknown,
        "OUTCOME_UNKNOWN",
        "It may have arrived; check with the customer or the email provider.",
        "CONFIRM_ARRIVED",
        "SEND_AGAIN");
    assertThat(get("/orders/" + order).toString())
        .contains("may have arrived")
        .doesNotContain("failed");

    assertThat(inParallel(2, () -> arrived(unknown).status())).containsOnly(200);

    assertAdvice(unknown, "ARRIVED", "agent confirmed that it arrived.", "SEND_AGAIN");
    assertThat(audit(unknown)).containsExactly("agent ARRIVED");
    assertThat(deadLetterOf(unknown)).isEqualTo("RESOLVED OUTCOME_UNKNOWN");
    assertThat(one(String.class, "select status from expected_event_status(?)", unknown))
        .isEqualTo("SENT");
    assertThat(plainSteps(unknown))
        .endsWith("Confirmed as arrived by agent")
        .noneMatch(step -> step.startsWith("Accepted"));
    sent(request(ADDRESS));
    assertThat(PROVIDER.callsFor(unknown)).isZero();
  }

  @Test
  void unknownOutcomeIsSentAgainOnlyAfterTheWarning() {
    sentReceipt();
    UUID validKey = unknown(request(ADDRESS));
    UUID expiredKey = unknown(request(ADDRESS));
    jdbc.sql(
            "update processed_event set unknown_since = now() - interval '2 days' where event_id = ?")
        .param(expiredKey)
        .update();

    for (UUID email : List.of(validKey, expiredKey)) {
      assertThat(sendAgain(email, UUID.randomUUID(), "").expect(409).text())
          .contains("may-have-arrived");
      sendAgain(email, UUID.randomUUID(), ",\"acceptDuplicate\":true").expect(200);
    }

    awaitSent(replacementOf(validKey));
    awaitSent(expiredKey);
    assertThat(advice(validKey).required("mayHaveArrived").asBoolean()).isTrue();
    assertThat(resendsOfOrder()).isOne();
  }

  @Test
  void redirectedEmailNeverReturnsToTheOldAddress() {
    sentReceipt();
    UUID first = bounce(sent(request(GivenRequestedEmail.WAREHOUSE)), NO_SUCH_USER);
    sendAgain(first, UUID.randomUUID(), ",\"to\":\"gudang2@toko.example\"").expect(200);
    UUID second = bounce(awaited(replacementOf(first)), FULL);

    assertAdvice(first, "REPLACED", "Sent again to the corrected address.");
    assertAdvice(
        second,
        "MAILBOX_FULL",
        "The recipient's mailbox is full.",
        "CORRECT_ADDRESS",
        "MARK_HANDLED");
    assertThat(sendAgain(second, UUID.randomUUID(), "").expect(409).text())
        .contains("recipient-unknown");
  }

  @Test
  void correctionLeavesOutAnEmailThatBouncedAtAOneOffAddress() {
    sendAgain(sentReceipt(), UUID.randomUUID(), ",\"to\":\"kantor@kerja.example\"").expect(200);
    UUID redirected = bounce(awaited(replacementOf(receipt)), NO_SUCH_USER);
    ORDERS.showsCorrection(order, RIGHT);

    correct().expect(200);

    assertThat(resendsOfOrder()).isOne();
    assertAdvice(
        redirected,
        "ADDRESS_UNKNOWN",
        "This address does not exist.",
        "CORRECT_ADDRESS",
        "SEND_TO_CUSTOMER",
        "MARK_HANDLED");
    assertThat(advice(redirected).required("redirected").asBoolean()).isTrue();
  }

  @Test
  void resendIsNotSentToACustomerWhoMarkedTheOriginalAsSpam() {
    sendAgain(sentReceipt(), UUID.randomUUID(), ",\"to\":\"kantor@kerja.example\"").expect(200);
    UUID redirected = bounce(awaited(replacementOf(receipt)), NO_SUCH_USER);

    complainAbout(receipt);

    assertThat(advice(redirected).required("actions").toString())
        .doesNotContain("SEND_TO_CUSTOMER");
    assertThat(sendAgain(redirected, UUID.randomUUID(), ",\"toCustomer\":true").expect(409).text())
        .contains("cannot-send-again");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void resendIsOfferedToACustomerWhoseAddressDoesNotExistOnlyAfterACorrection(boolean bounced) {
    if (bounced) {
      bounce(sentReceipt(), NO_SUCH_USER);
    } else {
      PROVIDER.answers(422, "No such user");
      records().paid(receipt, order);
      awaitDeadLetter(receipt, "OPEN REJECTED");
      PROVIDER.reset();
    }
    sendAgain(receipt, UUID.randomUUID(), ",\"to\":\"kantor@kerja.example\"").expect(200);
    UUID oneOff = awaited(replacementOf(receipt));

    assertThat(advice(oneOff).required("actions").toString())
        .contains("CORRECT_ADDRESS")
        .doesNotContain("SEND_TO_CUSTOMER");

    ORDERS.showsCorrection(order, RIGHT);

    assertThat(advice(oneOff).required("actions").toString()).contains("SEND_TO_CUSTOMER");
  }

  @Test
  void complaintFromAFormerAddressDoesNotKeepTheEmailFromTheCustomer() {
    sendAgain(sentReceipt(), UUID.randomUUID(), ",\"to\":\"kantor@kerja.example\"").expect(200);
    UUID redirected = bounce(awaited(replacementOf(receipt)), NO_SUCH_USER);
    complainAbout(receipt);

    ORDERS.showsCorrection(order, RIGHT);

    assertThat(advice(redirected).required("actions").toString()).contains("SEND_TO_CUSTOMER");
  }

  @Test
  void oneOffAddressIsNotCalledACorrection() {
    bounce(sentReceipt(), NO_SUCH_USER);

    sendAgain(receipt, UUID.randomUUID(), ",\"to\":\"kantor@kerja.example\"").expect(200);

    awaitSent(replacementOf(receipt));
    assertAdvice(
        receipt, "REPLACED", "Sent again to k***@kerja.example, an address for this email only.");
  }

  @Test
  void olderVersionsResendNeedsItsAddressAgainEvenIfTheMaskedFormIsTheCustomers() {
    String similar = ADDRESS.replace("@", "2@");
    sendAgain(sentReceipt(), UUID.randomUUID(), ",\"to\":\"" + similar + "\"").expect(200);
    UUID second = bounce(awaited(replacementOf(receipt)), FULL);
    jdbc.sql("update resend set redirected = null, at = at - interval '2 minutes'").update();

    assertThat(sendAgain(second, UUID.randomUUID(), "").expect(409).text())
        .contains("recipient-unknown");
  }

  @Test
  void replacedEmailStaysReplacedAfterTheLedgersRetention() {
    rejectedReceipt();
    ORDERS.showsCorrection(order, RIGHT);
    correct().expect(200);
    awaitSent(replacementOf(receipt));

    pruneLedgerOfOrder();

    assertThat(advice(receipt).path("situation").asString()).isEqualTo("REPLACED");
    jdbc.sql("delete from dead_letter where order_id = ?").param(order).update();
    pruneLedgerOfOrder();
    assertThat(resendsOfOrder()).isZero();
  }

  @Test
  void bouncedResendAndCopyAreNotTakenForTheReceiptAfterTheLedgersRetention() {
    sendAgain(sentReceipt(), UUID.randomUUID(), ",\"to\":\"kantor@kerja.example\"").expect(200);
    UUID redirected = bounce(awaited(replacementOf(receipt)), NO_SUCH_USER);
    UUID copy = bounce(sent(request(ADDRESS)), NO_SUCH_USER);
    jdbc.sql("update processed_event set copy_of = ? where event_id = ?")
        .params(receipt, copy)
        .update();

    pruneLedgerOfOrder();

    assertThat(stateOf(receipt)).isEqualTo("ABSENT");
    assertThat(List.of(advice(redirected).path("redirected"), advice(copy).path("copyOf")))
        .map(value -> value.asString(""))
        .containsExactly("true", receipt.toString());
  }

  @Test
  void resendToTheSameAddressCanBeReplayed() {
    sendAgain(bounce(sentReceipt(), FULL), UUID.randomUUID(), "").expect(200);
    UUID second = bounce(awaited(replacementOf(receipt)), FULL);

    post("/dead-letters/" + idOf(second) + "/replay", "{}").expect(200);

    assertThat(bodyOf(awaited(replacementOf(second)))).contains(ADDRESS);
  }

  @Test
  void confirmedArrivalOutlivesItsDeadLetter() {
    sentReceipt();
    UUID unknown = unknown(request(ADDRESS));
    arrived(unknown).expect(200);

    jdbc.sql("delete from dead_letter where event_id = ?").param(unknown).update();

    assertAdvice(unknown, "ARRIVED", "agent confirmed that it arrived.", "SEND_AGAIN");
    assertThat(plainSteps(unknown)).noneMatch(step -> step.startsWith("Accepted"));
  }

  @Test
  void emailWithExpiredAttachmentsOffersNothingAndIsLeftOutOfACorrection() {
    sentReceipt();
    GivenRequestedEmail invoice = request(ADDRESS);
    bounce(sent(invoice), NO_SUCH_USER);
    invoice.attach("invoice.csv", false);
    ORDERS.requested(invoice);
    ORDERS.showsCorrection(order, RIGHT);

    correct().expect(200);

    assertThat(resendsOfOrder()).isZero();
    assertThat(advice(invoice.eventId).path("summary").asString())
        .contains("attachments have expired");
    assertThat(advice(invoice.eventId).path("actions"))
        .hasToString("[\"MARK_HANDLED\",\"PREVIEW\"]");
    assertThat(sendAgain(invoice.eventId, UUID.randomUUID(), "").expect(409).text())
        .contains("attachment-expired");
  }

  @Test
  void emailThatWaitsForTemplatesOrAPauseOffersNothing() {
    sentReceipt();
    GivenRequestedEmail email = GivenRequestedEmail.ofOrder(order, "no-templates", "k", ADDRESS);
    awaitDeadLetter(publish(email), "OPEN UNEXPECTED");

    assertAdvice(
        email.eventId,
        "TEMPLATES_MISSING",
        "Its kind or brand is misspelt or has no working templates; it is sent as soon as the shop adds them.");
    assertThat(get("/orders/" + order).path("verdict").asString())
        .contains("waiting for its templates")
        .doesNotContain("failed");
    assertThat(sendAgain(email.eventId, UUID.randomUUID(), "").expect(409).text())
        .contains("email-under-way");
    operator().post("/dead-letters/" + idOf(email.eventId) + "/discard", Map.of("reason", "test"));

    operator().post("/provider/pause", Map.of("reason", "maintenance"));
    UUID paused = publish(request(ADDRESS));
    eventually()
        .until(
            () -> advice(paused).path("summary").asString(), Waits.sentence(Delay.PAUSE)::equals);
    operator().post("/provider/resume", Map.of("reason", "done"));
    awaitSent(paused);
  }

  @Test
  void bounceThatAnOlderVersionLeftOpenIsClosed() {
    bounce(sentReceipt(), NO_SUCH_USER);

    jdbc.sql("insert into resend values (gen_random_uuid(), ?, now(), 'o', 'r', 'x', ?)")
        .params(order, receipt)
        .update();

    awaitDeadLetter(receipt, "RESOLVED BOUNCED");
  }

  @Test
  void resendReplacesOnlyItsOwnEmailEvenAfterTheLedgerWasPruned() {
    UUID ofOtherOrder = UUID.randomUUID();
    paidOrder(ofOtherOrder);
    awaitSent(ofOtherOrder);
    bounce(sentReceipt(), FULL);
    jdbc.sql("delete from processed_event where event_id = ?").param(receipt).update();
    UUID key = UUID.randomUUID();

    sendAgain(receipt, key, "").expect(200);

    awaitSent(key);
    assertAdvice(receipt, "REPLACED", "Sent again to the same address.");
    assertThat(situations.of(List.of(ofOtherOrder, key)).values())
        .extracting(Situations.Current::situation)
        .containsExactly(Situation.SENT, Situation.SENT);
  }

  @Test
  void handledEmailKeepsItsReasonAndIsLeftOutOfACorrection() throws Exception {
    bounce(sentReceipt(), NO_SUCH_USER);
    UUID rejected = rejected(request(ADDRESS), "No such user");

    for (UUID email : List.of(receipt, rejected)) {
      assertThat(inParallel(2, () -> handled(email).status())).containsOnly(200);
      assertAdvice(
          email,
          "DISCARDED",
          "This address does not exist; the email was marked as handled.",
          "CORRECT_ADDRESS");
      assertThat(audit(email)).containsExactly("agent DISCARD");
    }

    ORDERS.showsCorrection(order, RIGHT);
    correct().expect(200);
    assertThat(resendsOfOrder()).isZero();
    assertThat(advice(rejected).required("actions")).hasToString("[\"SEND_AGAIN\",\"PREVIEW\"]");
  }

  @Test
  void resendNeitherAddsNorRemovesTheMarkAsHandled() {
    bounce(sentReceipt(), FULL);
    UUID rejected = rejected(request(ADDRESS), "No such user");
    UUID onlyResent = rejected(request(ADDRESS), "No such user");
    List.of(receipt, rejected).forEach(email -> handled(email).expect(200));
    assertThat(advice(receipt).at("/actions/0").asString()).isEqualTo("SEND_AGAIN");

    for (UUID email : List.of(receipt, rejected, onlyResent)) {
      sendAgain(email, UUID.randomUUID(), ",\"to\":\"" + RIGHT + "\"").expect(200);
      awaitSent(replacementOf(email));

      boolean marked = !email.equals(onlyResent);
      assertThat(plainSteps(email).contains("Marked as handled by agent")).isEqualTo(marked);
      assertThat(get("/dead-letters/" + idOf(email)).requiredAt("/letter/handled").asBoolean())
          .isEqualTo(marked);
      assertThat(advice(email).required("handled").asBoolean()).isFalse();
    }
  }

  @Test
  void erasureNeitherAddsNorRemovesTheMarkAsHandled() {
    UUID bounced = bounce(sentReceipt(), NO_SUCH_USER);
    UUID marked = bounce(sent(request(ADDRESS)), NO_SUCH_USER);
    handled(marked).expect(200);

    ORDERS.showsErasure(order);
    ORDERS.erased(order, receipt);
    eventually().until(() -> deadLetterOf(bounced).startsWith("DISCARDED"));

    assertThat(List.of(bounced, marked))
        .map(email -> advice(email).required("handled").asBoolean())
        .containsExactly(false, true);
    assertThat(advice(bounced).required("label").asString()).isEqualTo("Customer erased");
    assertThat(situations.of(List.of(bounced)).get(bounced).handled()).isFalse();
    assertThat(get("/dead-letters/" + idOf(bounced)).requiredAt("/letter/handled").asBoolean())
        .isFalse();
    handled(bounced).expect(409);
  }

  @Test
  void correctionCountsTheResendsToItsAddressWhicheverRequestQueuedThem() {
    bounce(sentReceipt(), NO_SUCH_USER);
    UUID second = bounce(sent(request(ADDRESS)), NO_SUCH_USER);
    UUID oneOff = bounce(sent(request(ADDRESS)), NO_SUCH_USER);
    ORDERS.showsCorrection(order, RIGHT);
    sendAgain(second, UUID.randomUUID(), "").expect(200);
    sendAgain(oneOff, UUID.randomUUID(), ",\"to\":\"kantor@kerja.example\"").expect(200);

    assertThat(resentTo(RIGHT)).isEqualTo(2);
    List.of(receipt, second, oneOff).forEach(email -> awaitSent(replacementOf(email)));
    assertThat(resentTo("Siti@NEU.example")).isEqualTo(2);

    jdbc.sql("update resend set at = at - interval '1 minute' where event_id = ?")
        .param(replacementOf(receipt))
        .update();
    assertThat(resentTo(RIGHT)).as("although order-service's clock is ahead").isEqualTo(2);
  }

  @Test
  void correctionCountsAColleaguesResendThatStillWaits() {
    bounce(sentReceipt(), NO_SUCH_USER);
    suspendSending();
    ORDERS.showsCorrection(order, "sity@neu.example");
    assertThat(resentTo("sity@neu.example")).isOne();
    ORDERS.showsCorrection(order, RIGHT);

    assertThat(resentTo(RIGHT)).isOne();

    activateSending();
    assertThat(bodyOf(awaited(replacementOf(receipt)))).contains(RIGHT);
    assertThat(resendsOfOrder()).isOne();
  }

  @Test
  void correctionThatAColleagueHasOvertakenCountsNoResend() {
    bounce(sentReceipt(), NO_SUCH_USER);
    ORDERS.showsCorrection(order, "sity@neu.example");
    ORDERS.showsCorrection(order, RIGHT);

    assertThat(resentTo("sity@neu.example")).isZero();

    assertThat(bodyOf(awaited(replacementOf(receipt)))).contains(RIGHT);
    assertThat(resentTo(RIGHT)).isOne();
  }

  @Test
  void confirmationOfSeveralArrivalsDoesNotCountThatOfAColleague() {
    sentReceipt();
    UUID unknown = unknown(request(ADDRESS));
    DeadLetter selected = deadLetterQueries.find(idOf(unknown)).orElseThrow();
    arrived(unknown).expect(200);

    assertThat(arrivals.confirmAll(List.of(selected), "operator", null)).isZero();
  }

  @Test
  void onlyAnEmailThatWasCertainlyRejectedCanBeHandled() {
    sentReceipt();
    UUID unknown = unknown(request(ADDRESS));
    UUID inDoubt = rejected(request(ADDRESS), "No such user");
    jdbc.sql("update processed_event set unknown_since = now() where event_id = ?")
        .param(inDoubt)
        .update();
    UUID broken = rejected(request(ADDRESS), "No such user");
    jdbc.sql("update dead_letter set cause = 'UNEXPECTED' where event_id = ?")
        .param(broken)
        .update();

    for (UUID email : List.of(receipt, unknown, inDoubt, broken)) {
      assertThat(handled(email).expect(409).text()).contains("cannot-be-handled");
    }
    handled(UUID.randomUUID()).expect(404);

    for (UUID email : List.of(unknown, inDoubt, broken)) {
      assertThat(deadLetterOf(email)).startsWith("OPEN");
      operator().post("/dead-letters/" + idOf(email) + "/discard", Map.of("reason", "test"));
    }
  }

  @Test
  void sentencesNameTheOldAddressAfterACorrection() {
    sentReceipt();
    UUID unknown = unknown(request(ADDRESS));
    UUID closed = rejected(request(ADDRESS), "No such user");
    handled(closed).expect(200);
    GivenRequestedEmail invoice = request(ADDRESS);
    bounce(sent(invoice), NO_SUCH_USER);
    invoice.attach("invoice.csv", false);
    ORDERS.requested(invoice);
    UUID warehouse = sent(request(GivenRequestedEmail.WAREHOUSE));

    ORDERS.showsCorrection(order, RIGHT);

    assertThat(List.of(receipt, unknown, closed, invoice.eventId, warehouse))
        .map(this::summaryOf)
        .containsExactly(
            "It was sent to an old address, which a correction has replaced.",
            "It may have arrived, but only at the old address; check with the customer or the email provider.",
            "It failed at the old address; the email was marked as handled.",
            "It failed at the old address, and it cannot be sent again because its attachments have expired; the shop must request a new email.",
            "The email provider accepted it, and Kabar knows of neither a delivery nor a problem.");
    arrived(unknown).expect(200);
  }

  @Test
  void deadLetterNamesTheAddressAtWhichItsEmailFailed() {
    bounce(sentReceipt(), NO_SUCH_USER);
    sendAgain(receipt, UUID.randomUUID(), ",\"to\":\"once@nowhere.example\"").expect(200);
    UUID resend = bounce(awaited(replacementOf(receipt)), NO_SUCH_USER);

    ORDERS.showsCorrection(order, "right@corrected.example");
    ORDERS.directory().corrected(order, "right@corrected.example", Instant.now());

    assertThat(List.of(receipt, resend))
        .map(email -> get("/dead-letters/" + idOf(email)).at("/letter/customer").asString())
        .containsExactly("s***@pelanggan.example", "o***@nowhere.example");
  }

  @Test
  void replayDoesNotCountAnErasedEmailAsSent() {
    rejectedReceipt();
    UUID bounced = bounce(sent(request(ADDRESS)), NO_SUCH_USER);
    suspendSending();
    JsonNode job =
        operator().post("/dead-letters/replay", Map.of("ids", List.of(idOf(receipt)))).get("job");

    ORDERS.showsErasure(order);
    ORDERS.erased(order, receipt);
    eventually().until(() -> deadLetterOf(bounced).startsWith("DISCARDED")); // the erasure was read
    activateSending();

    eventually().until(() -> deadLetterOf(receipt).startsWith("RESOLVED"));
    JsonNode today = get("/dead-letters/jobs/" + job.required("id")).required("today");
    assertThat(today.path("RESOLVED").asInt(0)).isZero();
    assertThat(today.path("DISCARDED").asInt(0)).isOne();
    assertThat(get("/dead-letters/jobs/" + job.required("id")).path("outcomes"))
        .hasToString("{\"DISCARDED\":1}");
  }

  @Test
  void erasedEmailSaysWhatHappenedBeforeTheErasure() {
    UUID bounced = bounce(sentReceipt(), NO_SUCH_USER);
    UUID unknown = unknown(request(ADDRESS));
    UUID rejected = rejected(request(ADDRESS), "No such user");
    suspendSending();
    UUID waiting = publish(request(ADDRESS));
    eventually().until(() -> advice(waiting).path("summary").asString().contains("unavailable"));

    ORDERS.showsErasure(order);
    ORDERS.erased(order, receipt);
    eventually().until(() -> deadLetterOf(bounced).startsWith("DISCARDED"));
    activateSending();

    for (UUID email : List.of(unknown, rejected, waiting)) {
      eventually().until(() -> advice(email).path("state").asString().equals("ERASED"));
    }
    assertThat(List.of(bounced, unknown, rejected, waiting))
        .map(this::summaryOf)
        .containsExactly(
            "This address does not exist; the customer's data was erased afterwards.",
            "It may have arrived; the customer's data was erased afterwards.",
            "This address does not exist; the customer's data was erased afterwards.",
            "It was not sent, because the customer's data was erased.");
    assertThat(plainSteps(unknown)).noneMatch(step -> step.startsWith("Not sent"));
    assertThat(get("/orders/" + order).path("verdict").asString()).doesNotContain("not sent");
  }

  @Test
  void oneOffResendIsSentToTheCustomerOnceBySeveralPeople() throws Exception {
    sendAgain(sentReceipt(), UUID.randomUUID(), ",\"to\":\"kantor@kerja.example\"").expect(200);
    UUID oneOff = awaited(replacementOf(receipt));
    jdbc.sql("update resend set at = at - interval '2 minutes'").update();
    String toCustomer = ",\"toCustomer\":true";

    assertThat(inParallel(3, () -> sendAgain(oneOff, UUID.randomUUID(), toCustomer).status()))
        .containsExactlyInAnyOrder(200, 409, 409);

    assertThat(bodyOf(awaited(replacementOf(oneOff)))).contains(ADDRESS).doesNotContain("kantor");
    assertAdvice(oneOff, "REPLACED", "Sent again to the customer's address.");
    assertThat(sendAgain(receipt, UUID.randomUUID(), toCustomer).expect(409).text())
        .contains("already-sent-again");
    UUID warehouse = sent(request(GivenRequestedEmail.WAREHOUSE));
    assertThat(sendAgain(warehouse, UUID.randomUUID(), toCustomer).expect(400).text())
        .contains("not for an order's customer");
    assertThat(
            sendAgain(oneOff, UUID.randomUUID(), toCustomer + ",\"to\":\"a@b.example\"")
                .expect(400)
                .text())
        .contains("omit to");
  }

  @Test
  void emailWhoseTemplateHasFailedOffersNoPreview() {
    rejectedReceipt();
    assertThat(advice(receipt).path("actions").toString()).contains("PREVIEW");

    jdbc.sql("update dead_letter set reason = 'TEMPLATE_FAILED' where event_id = ?")
        .param(receipt)
        .update();

    assertThat(advice(receipt).path("actions").toString()).doesNotContain("PREVIEW");
  }

  @Test
  void rejectsInvalidRequests() {
    rejectedReceipt();
    String path = "/orders/" + order + "/emails/" + receipt;

    assertThat(post(path + "/send-again", "{}").expect(400).text()).contains("key: required");
    assertThat(sendAgain(receipt, receipt, "").expect(409).text()).contains("key-taken");
    sendAgain(receipt, UUID.randomUUID(), ",\"to\":\"siti\"").expect(400);
    sendAgain(UUID.randomUUID(), UUID.randomUUID(), "").expect(404);
    arrived(UUID.randomUUID()).expect(404);
    assertThat(arrived(receipt).expect(409).text()).contains("outcome-not-unknown");
    assertThat(deadLetterOf(receipt)).isEqualTo("OPEN REJECTED");
  }

  private void pruneLedgerOfOrder() {
    jdbc.sql(
            """
            update resend set at = at - interval '50 days' where order_id = :order;
            update processed_event
            set sent_at = sent_at - interval '50 days', last_failed_at = last_failed_at - interval '50 days'
            where order_id = :order
            """)
        .param("order", order)
        .update();
    pruning.pruneLedger(Duration.ZERO);
  }

  private UUID sentReceipt() {
    records().paid(receipt, order);
    return awaited(receipt);
  }

  /** The receipt then waits for the end of a suspension. */
  private void correctAfterFailedCall(int status) {
    PROVIDER.answers(status);
    PROVIDER.holdResponses();
    records().paid(receipt, order);
    eventually().until(() -> PROVIDER.callsFor(receipt) == 1);
    suspendSending();
    PROVIDER.releaseResponses();
    eventually().until(() -> stateOf(receipt).equals("UNSENT"));
    PROVIDER.reset();
    showCorrection(RIGHT);
    correct().expect(200);
  }

  private UUID waitingResendOfReceipt() {
    sentReceipt();
    suspendSending();
    sendAgain(receipt, UUID.randomUUID(), "").expect(200);
    return replacementOf(receipt);
  }

  private void showCorrection(String address) {
    ORDERS.showsCorrection(order, address);
    ORDERS.directory().corrected(order, address, Instant.now());
  }

  /** On the order's page, in the list and in the search. */
  private void assertShown(UUID email, boolean before, boolean during, String recipient) {
    JsonNode listed =
        get("/emails")
            .required("emails")
            .valueStream()
            .filter(row -> row.required("id").asString().equals(email.toString()))
            .findAny()
            .orElseThrow();
    JsonNode found = get("/search?q=INV/" + order).requiredAt("/matches/0/mostUrgent");
    assertThat(List.of(advice(email), listed, found))
        .map(each -> List.of(each.get("beforeCorrection"), each.get("duringCorrection")).toString())
        .containsOnly(List.of(before, during).toString());
    assertThat(List.of(listed, found))
        .map(each -> each.required("recipient").asString())
        .containsOnly(recipient);
  }

  private void correctDuringRejectionOfReceipt() {
    PROVIDER.answers(422, "No such user");
    PROVIDER.holdResponses();
    records().paid(receipt, order);
    eventually().until(() -> PROVIDER.callsFor(receipt) == 1);
    ORDERS.showsCorrection(order, RIGHT);
    PROVIDER.releaseResponses();
    awaitDeadLetter(receipt, "OPEN REJECTED");
    PROVIDER.reset();
  }

  private void rejectedReceipt() {
    PROVIDER.answers(422);
    records().paid(receipt, order);
    awaitDeadLetter(receipt, "OPEN REJECTED");
    PROVIDER.reset();
  }

  private GivenRequestedEmail request(String to) {
    GivenRequestedEmail email =
        GivenRequestedEmail.ofOrder(order, "low-stock", "k" + UUID.randomUUID(), to);
    email.event.put("sequence", ++sequence).put("previousEventId", receipt.toString());
    return email;
  }

  private UUID publish(GivenRequestedEmail email) {
    ORDERS.requested(email);
    email.publishTo(records());
    return email.eventId;
  }

  private UUID sent(GivenRequestedEmail email) {
    return awaited(publish(email));
  }

  private UUID awaited(UUID email) {
    awaitSent(email);
    return email;
  }

  private UUID rejected(GivenRequestedEmail email, String response) {
    PROVIDER.answers(422, response);
    publish(email);
    eventually().until(() -> deadLetterOf(email.eventId).startsWith("OPEN"));
    PROVIDER.reset();
    return email.eventId;
  }

  private UUID unknown(GivenRequestedEmail email) {
    return rejected(email, "This Idempotency-Key was already used with another body.");
  }

  private UUID bounce(UUID email, String reply) {
    String body =
        """
        {"type":"email.bounced","created_at":"%s","data":{"email_id":"%s",
         "bounce":{"type":"Permanent","subType":"General","diagnosticCode":["smtp; %s"]}}}"""
            .formatted(Instant.now(), messageOf(email), reply);
    assertThat(report("bounce" + email, Instant.now(), body, "a2FiYXI=")).isEqualTo(204);
    return email;
  }

  private void complainAbout(UUID email) {
    String body =
        """
        {"type":"email.complained","created_at":"%s","data":{"email_id":"%s"}}"""
            .formatted(Instant.now(), messageOf(email));
    assertThat(report("complaint" + email, Instant.now(), body, "a2FiYXI=")).isEqualTo(204);
  }

  private ServiceClient support() {
    return anonymous()
        .with("Authorization", "Basic " + HttpHeaders.encodeBasicAuth("agent", "secret", null));
  }

  private Response correct() {
    return support()
        .call(
            "POST",
            "/orders/" + order + "/corrections",
            "{\"to\":\"%s\",\"sendFailed\":true}".formatted(RIGHT));
  }

  private int resentTo(String address) {
    return support()
        .post("/orders/" + order + "/corrections", Map.of("to", address, "sendFailed", true))
        .required("resent")
        .asInt();
  }

  private Response sendAgain(UUID email, UUID key, String fields) {
    return support()
        .call(
            "POST",
            "/orders/" + order + "/emails/" + email + "/send-again",
            "{\"key\":\"%s\"%s}".formatted(key, fields));
  }

  private Response handled(UUID email) {
    return support().call("POST", "/orders/" + order + "/emails/" + email + "/handled", "{}");
  }

  private Response arrived(UUID email) {
    return support().call("POST", "/orders/" + order + "/emails/" + email + "/arrived", "{}");
  }

  private JsonNode advice(UUID email) {
    return get("/orders/" + order)
        .path("emails")
        .valueStream()
        .filter(each -> each.path("id").asString("").equals(email.toString()))
        .findFirst()
        .orElseThrow();
  }

  private String summaryOf(UUID email) {
    return advice(email).required("summary").asString();
  }

  /** {@link OfferedActionsIT} covers the preview. */
  private void assertAdvice(UUID email, String situation, String summary, String... actions) {
    JsonNode advice = advice(email);
    assertThat(advice.path("situation").asString()).isEqualTo(situation);
    assertThat(advice.path("summary").asString()).isEqualTo(summary);
    assertThat(advice.path("actions").valueStream().map(JsonNode::asString))
        .filteredOn(action -> !action.equals("PREVIEW"))
        .containsExactly(actions);
    assertThat(situations.of(List.of(email)).get(email).situation()).hasToString(situation);
  }

  private UUID replacementOf(UUID email) {
    return UUID.fromString(advice(email).required("replacedBy").asString());
  }

  private List<String> plainSteps(UUID email) {
    return get("/orders/" + order)
        .path("steps")
        .valueStream()
        .filter(
            step ->
                step.hasNonNull("plain")
                    && step.path("email").asString("").equals(email.toString()))
        .map(step -> step.path("plain").asString())
        .toList();
  }

  private String bodyOf(UUID email) {
    return PROVIDER.callsOf(email).getFirst().getBodyAsString();
  }

  private int resendsOfOrder() {
    return one(Integer.class, "select count(*) from resend where order_id = ?", order);
  }

  private List<String> audit(UUID email) {
    return jdbc.sql("select operator || ' ' || action from dead_letter_audit where letter_id = ?")
        .param(idOf(email))
        .query(String.class)
        .list();
  }
}
