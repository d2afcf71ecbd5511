package id.kabar.notification.recovery.reconciliation;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.noContent;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import com.github.tomakehurst.wiremock.WireMockServer;
import id.kabar.notification.deadletter.DeadLetterRules;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.inbox.Erased;
import id.kabar.notification.operations.maintenance.Pruning;
import id.kabar.notification.orderservice.GivenClient;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.recovery.redelivery.Redeliveries;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import id.kabar.support.database.SqlFile;
import id.kabar.testservers.Database;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/** The outcomes that go to the shop's outbox, and those that come back after a restore. */
@Tag("slow")
@Tag("sql")
class ShopOutcomesIT {

  private static final String ATTENTION = "/email-outcomes/attention";

  private static final Database database = GivenStore.migratedDatabase();

  @AutoClose private static final GivenStore store = new GivenStore(database, Duration.ofDays(1));

  @AutoClose("stop")
  private static final WireMockServer orders = new WireMockServer(wireMockConfig().dynamicPort());

  private final NewEmail email = receipt();
  private FinishedEmails finished;
  private AttentionOutcomes attention;
  private RestoredOutcomes restored;

  @BeforeEach
  void start() {
    orders.start();
    orders.resetAll();
    orders.stubFor(post("/email-outcomes").willReturn(noContent()));
    orders.stubFor(post(ATTENTION).willReturn(noContent()));
    store.empty();
    store.run(
        """
        delete from finished_email; delete from restored_outcome; delete from resend; delete from attention_outcome;
        update outcome_recovery set wanted_at = null, read_on = null; update ledger_checkpoint set lost_until = null
        """);
    OrderServiceClient client = GivenClient.with(Map.of("orders.url", orders.baseUrl()));
    TransactionTemplate transaction = store.component(TransactionTemplate.class);
    finished = new FinishedEmails(store.statements, transaction, store.checkpoints, client);
    attention =
        new AttentionOutcomes(
            store.statements,
            transaction,
            store.checkpoints,
            client,
            store.component(DeadLetterRules.class),
            finished);
    restored =
        new RestoredOutcomes(store.statements, transaction, GivenClient.orders(client), client);
  }

  @Test
  void outcomeIsPostedAgainAfterALatePostOfALostTransaction() {
    send(email);

    assertThatThrownBy(
            new FinishedEmails(
                    store.statements,
                    store.component(TransactionTemplate.class),
                    store.checkpoints,
                    overtakenBy("delete from finished_email"))
                ::post)
        .isInstanceOfAny(DataAccessException.class, TransactionException.class);

    assertThat(posted()).isEqualTo(Map.of(id(email), "sent"));
  }

  @Test
  void attentionIsPostedAgainAfterALatePostOfALostTransaction() {
    store.enqueue(email);
    store.deadLetter(store.claimOnly(email), Cause.REJECTED);

    assertThatThrownBy(
            new AttentionOutcomes(
                    store.statements,
                    store.component(TransactionTemplate.class),
                    store.checkpoints,
                    overtakenBy("delete from attention_outcome; delete from dead_letter"),
                    store.component(DeadLetterRules.class),
                    finished)
                ::post)
        .isInstanceOfAny(DataAccessException.class, TransactionException.class);
    attention.post();

    assertThat(orders.findAll(postRequestedFor(urlEqualTo(ATTENTION))))
        .singleElement()
        .satisfies(
            it ->
                assertThat(it.getBodyAsString())
                    .contains(id(email).toString())
                    .doesNotContain("REJECTED"));
  }

  @Test
  void ledgerThatIsBehindASeenCheckpointPostsNothing() {
    NewEmail rejected = receipt();
    send(email);
    store.enqueue(rejected);
    store.deadLetter(store.claimOnly(rejected), Cause.REJECTED);
    store.checkpoints.noteAdvanced(store.checkpoints.read().position() + 1);

    var outcomes = posted();
    var reasons = postedAttention();
    store.run("update ledger_checkpoint set position = position + 1");

    assertThat(outcomes).isEmpty();
    assertThat(reasons).isEmpty();
    assertThat(posted()).containsEntry(id(email), "sent");
  }

  @Test
  void slowRequestKeepsItsTransaction() {
    orders.stubFor(post("/slow").willReturn(noContent().withFixedDelay(3_500)));
    OrderServiceClient client = GivenClient.with(Map.of("orders.url", orders.baseUrl()));

    store
        .component(TransactionTemplate.class)
        .executeWithoutResult(
            _ -> {
              store.statements.update(
                  "insert into finished_email (event_id) values (gen_random_uuid())", Map.of());
              store.statements.update(
                  "set local idle_in_transaction_session_timeout = '3s'", Map.of());
              client.post(Map.of(), Duration.ofMinutes(1), "/slow");
            });

    assertThat(store.texts("select event_id from finished_email")).hasSize(1);
  }

  @Test
  void postsEachFinishedEmailOnceAndNoOther() {
    NewEmail erased = receipt();
    NewEmail discarded = receipt();
    NewEmail rejected = receipt();
    NewEmail resend = receipt();
    send(email);
    send(GivenStore.shopCopyOf(receipt()));
    store.run(
        "insert into resend (event_id, order_id, operator, reason, recipient) values (?, ?, 'a', 'b', 'c')",
        id(resend),
        UUID.randomUUID());
    send(resend);
    store.enqueue(erased);
    store.results.markErased(List.of(new Erased(store.claimOnly(erased))));
    store.enqueue(rejected);
    store.deadLetter(store.claimOnly(rejected), Cause.REJECTED);
    store.enqueue(discarded, receipt());
    store.waiting.discard(id(discarded), "ani", "test");

    assertThat(posted())
        .isEqualTo(Map.of(id(email), "sent", id(erased), "erased", id(discarded), "discarded"));
    finished.post();
    assertThat(orders.getAllServeEvents()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"BOUNCED", "NOT_SENT_BY_PROVIDER"})
  void reportedFailureOverwritesSentUntilTheEmailIsDelivered(String cause) {
    send(email);
    posted();

    store.texts(
        "select open_dead_letter(event_id, order_id, '"
            + cause
            + "', '', 1, now(), now(), true) from processed_event");
    assertThat(posted()).isEqualTo(Map.of(id(email), "failed"));

    store.texts("select resolve_dead_letters(array[event_id]) from processed_event");
    assertThat(posted()).isEqualTo(Map.of(id(email), "sent"));
  }

  @Test
  void emailThatCommitsAfterALaterOneIsPosted() {
    NewEmail later = receipt();
    store.enqueue(email);
    var claimed = store.claimOnly(email);
    try (GivenStore other = new GivenStore(database)) {
      other
          .component(TransactionTemplate.class)
          .executeWithoutResult(
              _ -> {
                other.markSent(claimed);
                store.enqueue(later);
                store.markSent(store.claims.claim(GivenStore.upTo(1)).getFirst());
                assertThat(posted()).containsOnlyKeys(id(later));
              });
    }

    assertThat(posted()).containsOnlyKeys(id(email));
  }

  @ParameterizedTest
  @ValueSource(ints = {403, 404, 503})
  void rejectedPostIsRepeated(int status) {
    send(email);
    var rejection =
        orders.stubFor(post("/email-outcomes").willReturn(okJson("{}").withStatus(status)));
    assertThatThrownBy(finished::post)
        .isInstanceOfSatisfying(
            OrderServiceException.class,
            failure -> assertThat(failure.isOutage()).isEqualTo(status != 404));
    orders.resetRequests();

    orders.removeStub(rejection);

    assertThat(posted()).containsOnlyKeys(id(email));
    assertThat(posted()).isEmpty();
  }

  @Test
  void postsABacklogInBatches() {
    store.enqueue(Stream.generate(GivenStore::receipt).limit(501).toArray(NewEmail[]::new));
    store.texts("select add_waiting_to_ledger(event_id) from inbox");
    store.texts("select mark_erased(array(select event_id from inbox))");

    finished.post();

    orders.verify(2, postRequestedFor(urlEqualTo("/email-outcomes")));
  }

  @ParameterizedTest
  @CsvSource({
    "sent,      waiting,     SENT,      ",
    "sent,      dead letter, SENT,      ",
    "sent,      later,       SENT,      ",
    "sent,      lost,        SENT,      ",
    "failed,    waiting,     SENT,      BOUNCED",
    "failed,    dead letter, SENT,      BOUNCED",
    "failed,    sent,        SENT,      BOUNCED",
    "failed,    later,       SENT,      BOUNCED",
    "discarded, waiting,     DISCARDED, ",
    "discarded, dead letter, DISCARDED, ",
    "discarded, later,       DISCARDED, ",
    "discarded, sent,        SENT,      ",
    "erased,    waiting,     ERASED,    ",
    "erased,    dead letter, ERASED,    ",
    "erased,    later,       ERASED,    "
  })
  void outcomeSettlesItsEmailAfterARestore(
      String outcome, String where, String status, String openCause) {
    if (!where.equals("later") && !where.equals("lost")) {
      store.enqueue(email);
    }
    if (where.equals("dead letter")) {
      store.deadLetter(store.claimOnly(email), Cause.OUTCOME_UNKNOWN);
    } else if (where.equals("sent")) {
      store.markSent(store.claimOnly(email));
    }
    tableHas(outcome);

    rewind();
    restored.read();
    if (where.equals("lost")) {
      store.possiblySent.deadLetter(email.envelope(), email.headers(), Instant.now(), "lost");
    }
    store.enqueue(email);

    assertThat(store.claim()).isEmpty();
    assertThat(store.texts("select event_id from inbox")).isEmpty();
    assertThat(store.texts("select status from email_status('" + id(email) + "')"))
        .containsExactly(status);
    assertThat(store.texts("select cause from dead_letter where state = 'OPEN'"))
        .isEqualTo(Stream.ofNullable(openCause).toList());
    assertThat(posted())
        .isEqualTo(Map.of(id(email), where.equals("sent") && openCause == null ? "sent" : outcome));
  }

  @Test
  void outcomeCountsOnlyForItsEventId() {
    NewEmail sameOrder = GivenStore.refundAfter(email);
    tableHas("sent");
    rewind();
    restored.read();

    store.enqueue(email, sameOrder);

    assertThat(store.claimOnly(sameOrder).unknown()).isNotNull();
  }

  @Test
  void failureThatAnOperatorHasHandledIsNotListedAgain() {
    tableHas("failed");
    store.enqueue(email);
    rewind();
    restored.read();
    store.texts("select discard_dead_letters(array(select id from dead_letter), 'ani', 'called')");

    rewind();
    restored.read();

    assertThat(store.texts("select state from dead_letter")).containsExactly("DISCARDED");
  }

  @Test
  void eachRestoreReadsTheTableOnce() {
    tableHas();
    rewind();
    restored.read();
    store.enqueue(email);
    tableHas("sent", "failed");
    orders.resetRequests();
    restored.read();
    assertThat(orders.getAllServeEvents()).isEmpty();

    rewind();
    restored.read();

    assertThat(posted()).isEqualTo(Map.of(id(email), "failed"));
  }

  @Test
  void doubtWithoutADetectedRestoreReadsTheTable() {
    tableHas("sent");
    store.enqueue(email);
    store.texts("select mark_possibly_sent(event_id, now()) from inbox");

    restored.read();

    assertThat(store.texts("select state from processed_event")).containsExactly("SENT");
  }

  @Test
  void unreadableTableHoldsBackOnlyRepeatsAndPosts() {
    NewEmail fresh = receipt();
    store.enqueue(email);
    rewind();
    store.run("update ledger_checkpoint set lost_until = null");
    orders.stubFor(get("/shop-outbox").willReturn(okJson("{}").withStatus(404)));
    assertThatThrownBy(restored::read).isInstanceOf(OrderLookupFailed.class);
    table("\"problem\":\"unreachable\"");

    restored.read();
    send(fresh);
    assertThat(posted()).isEmpty();

    table("\"keepsOutcomes\":false");
    restored.read();
    assertThat(store.claimOnly(email).unknown().keyValid()).isTrue();
    assertThat(posted()).containsOnlyKeys(id(fresh));
  }

  @Test
  void discardedEmailWaitsForItsRowForLongerThanAnHour() {
    restoreWithUnreadTableSince("2 hours");

    assertThat(store.claim()).isEmpty();
    assertThat(store.checkpoints.isBeingChecked()).as("operators can act").isFalse();

    tableHas("discarded");
    restored.read();
    assertThat(store.texts("select status from email_status('" + id(email) + "')"))
        .containsExactly("DISCARDED");
  }

  @Test
  void waitForAnUnreadTableEndsWithTheIdempotencyKey() {
    restoreWithUnreadTableSince("25 hours");

    assertThat(store.claimOnly(email).unknown().keyValid()).isFalse();
  }

  private void restoreWithUnreadTableSince(String age) {
    store.enqueue(email);
    rewind();
    store.run("update outcome_recovery set wanted_at = wanted_at - cast(? as interval)", age);
    store.run(
        "update processed_event set unknown_since = unknown_since - cast(? as interval)", age);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 minute | select                                                             | OUTCOME_UNKNOWN
          1 minute | update dead_letter set cause = 'NOT_SENT_BY_PROVIDER'              | OUTCOME_UNKNOWN
          1 minute | update dead_letter set state = 'DISCARDED'                         | NOT_OPEN
          -1 hour  | select                                                             | ADDRESS_REFUSED
          -1 hour  | update processed_event set paid_at = now() - interval '2 hours'    | OUTCOME_UNKNOWN
          -1 hour  | update delivery_report set at = now() - interval '2 hours'         | OUTCOME_UNKNOWN
          -1 hour  | insert into unrecorded_event select event_id, 'epoch' from dead_letter | OUTCOME_UNKNOWN
          -1 hour  | delete from processed_event                                        | OUTCOME_UNKNOWN
          -8 days  | delete from processed_event                                        | ADDRESS_REFUSED
                   | delete from processed_event                                        | ADDRESS_REFUSED
          """)
  void bounceOfAnEmailFromBeforeTheLossIsReplayedOnlyByForce(
      String lostUntil, String change, String refusal) {
    play("send bounce");
    store.run("update processed_event set paid_at = now()");
    store.run(
        "insert into delivery_report (id, message_id, kind, at, event_id) values ('r', 'm', 'BOUNCED', now(), ?)",
        id(email));
    database.execute(change);

    store.run("update ledger_checkpoint set lost_until = now() + cast(? as interval)", lostUntil);

    assertThat(store.texts("select refusal from dead_letter_status(3, 3, '1s', '1s', '{}')"))
        .containsExactly(refusal);
  }

  @ParameterizedTest
  @EnumSource(names = {"REJECTED", "CREDENTIALS_REFUSED", "OUTCOME_UNKNOWN", "UNEXPECTED"})
  void deadLetterNeedsAttentionUntilItIsReplayed(Cause cause) {
    fail(email, cause);
    assertPostsAttention(cause.name());
    assertThat(postedAttention()).isEmpty();

    replay();

    assertPostsAttention("cleared");
    assertThat(store.texts("select event_id from attention_outcome")).isEmpty();
  }

  @Test
  void copiesResendsBouncesAndWaitingEmailsGetNoAttention() {
    NewEmail resend = receipt();
    send(email);
    store.texts(
        "select open_dead_letter(event_id, order_id, 'BOUNCED', '', 1, now(), now(), true) from processed_event");
    store.run(
        "insert into resend (event_id, order_id, operator, reason, recipient) values (?, ?, 'a', 'b', 'c')",
        id(resend),
        UUID.randomUUID());
    fail(resend, Cause.REJECTED);
    fail(GivenStore.shopCopyOf(receipt()), Cause.REJECTED);
    store.enqueue(receipt());

    assertThat(postedAttention()).isEmpty();
  }

  /** No transition marks these moments, as for a dead letter from before the upgrade. */
  @ParameterizedTest
  @CsvSource({
    "update dead_letter set redrives = 10, PROVIDER_UNAVAILABLE",
    "update processed_event set unknown_since = now() - interval '2 days', OUTCOME_UNKNOWN"
  })
  void outageNeedsAttentionOnceItsRetriesHaveEnded(String end, String reason) {
    fail(email, Cause.PROVIDER_UNAVAILABLE);
    assertThat(postedAttention()).isEmpty();

    store.run(end);

    assertPostsAttention(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "update dead_letter set reason = 'ADDRESS_IN_DOUBT', ADDRESS_IN_DOUBT",
    "update processed_event set unknown_since = now(), OUTCOME_UNKNOWN",
    "update processed_event set overridden_unknown_since = now(), OUTCOME_UNKNOWN",
    "update attention_outcome set post_at = post_at - interval '1 hour', UNEXPECTED"
  })
  void attentionIsPostedAgainWithAnotherReasonOrAfterAnHour(String change, String reason) {
    fail(email, Cause.UNEXPECTED);
    postedAttention();

    store.run(change);

    assertPostsAttention(reason);
  }

  @Test
  void rejectedAttentionIsRepeatedAndDelaysNoFinishedEmail() {
    NewEmail later = receipt();
    var rejection = orders.stubFor(post(ATTENTION).willReturn(okJson("{}").withStatus(404)));
    fail(email, Cause.REJECTED);
    assertThatThrownBy(attention::post).isInstanceOf(OrderServiceException.class);
    assertThat(attentionInRequests()).containsExactly(id(email) + " REJECTED");

    send(later);

    assertThat(posted()).isEqualTo(Map.of(id(later), "sent"));
    assertThatThrownBy(attention::post).isInstanceOf(OrderServiceException.class);
    assertThat(attentionInRequests()).containsExactly(id(email) + " REJECTED");
    replay();
    orders.removeStub(rejection);
    assertPostsAttention("cleared"); // a failed request may have been applied
  }

  @Test
  void discardIsPostedBeforeAttentionIsCleared() {
    fail(email, Cause.REJECTED);
    postedAttention();
    store.texts("select discard_dead_letters(array(select id from dead_letter), 'ani', 'called')");

    attention.post();

    assertThat(orders.getAllServeEvents().reversed())
        .map(it -> it.getRequest().getUrl())
        .containsExactly("/email-outcomes", ATTENTION);
  }

  @ParameterizedTest
  @CsvSource({
    "waiting,  OUTCOME_UNKNOWN RECORD_LOST",
    "claimed,  OUTCOME_UNKNOWN RECORD_LOST",
    "later,    OUTCOME_UNKNOWN RECORD_LOST",
    "replayed, OUTCOME_UNKNOWN RECORD_LOST",
    "rejected, REJECTED",
    "outage,   PROVIDER_UNAVAILABLE"
  })
  void attentionLeavesItsEmailToAPersonAfterARestore(String inBackup, String deadLetter) {
    switch (inBackup) {
      case "waiting", "claimed" -> store.enqueue(email);
      case "rejected", "replayed" -> fail(email, Cause.REJECTED);
      case "outage" -> fail(email, Cause.PROVIDER_UNAVAILABLE);
      default -> {}
    }
    if (inBackup.equals("claimed")) {
      store.claimOnly(email);
    } else if (inBackup.equals("replayed")) {
      replay();
    }
    tableHasAttentionAnd();

    rewind();
    assertThat(postedAttention()).as("before the table is read").isEmpty();
    restored.read();
    store.enqueue(email);

    assertThat(store.texts("select event_id from inbox")).isEmpty();
    assertThat(
            store.texts(
                "select concat_ws(' ', cause, reason) from dead_letter where state = 'OPEN'"))
        .containsExactly(deadLetter);
    assertThat(posted()).isEmpty();
    assertPostsAttention("OUTCOME_UNKNOWN");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sent", "failed", "discarded", "erased"})
  void finishedOutcomeOfAnotherRowOutranksAttention(String outcome) {
    store.enqueue(email);
    tableHasAttentionAnd(outcome);

    rewind();
    restored.read();

    assertThat(posted()).isEqualTo(Map.of(id(email), outcome));
  }

  @Test
  void staleAttentionOfASentEmailIsCorrected() {
    send(email);
    posted();
    tableHasAttentionAnd();

    rewind();
    restored.read();

    assertThat(posted()).isEqualTo(Map.of(id(email), "sent"));
  }

  @ParameterizedTest
  @EnumSource(names = {"REJECTED", "OUTCOME_UNKNOWN"})
  void staleAttentionDoesNotUndoAReplayInAnIntactLedger(Cause cause) {
    fail(email, cause);
    replay();
    tableHasAttentionAnd();
    store.run("update outcome_recovery set wanted_at = now()");

    restored.read();

    store.claimOnly(email);
    assertPostsAttention("cleared");
  }

  @ParameterizedTest
  @CsvSource({
    "send bounce resend,                    failed,",
    "send bounce resend reject,             failed,",
    "send bounce resend discard,            failed,",
    "send bounce resend send,               sent,",
    "send bounce resend send bounce,        failed,",
    "send bounce resend reject resend send, sent,",
    "send resend send bounce,               sent,",
    "send resend reject,                    sent,",
    "send resend discard,                   sent,",
    "send bounce deliver resend discard,    sent,",
    "reject resend,                         ,          REJECTED",
    "reject resend reject resend,           ,          REJECTED",
    "reject resend timeout,                 ,          OUTCOME_UNKNOWN",
    "timeout resend reject,                 ,          OUTCOME_UNKNOWN",
    "reject resend send,                    sent,",
    "reject resend send bounce,             failed,",
    "reject resend discard,                 discarded,",
    "discard resend send,                   sent,"
  })
  void outcomeCoversTheResendsOfItsEmail(String history, String outcome, String reason) {
    assertThat(play(history)).isEqualTo(outcome == null ? Map.of() : Map.of(id(email), outcome));
    assertThat(postedAttention())
        .isEqualTo(Stream.ofNullable(reason).map(it -> id(email) + " " + it).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "wait,                      sent,",
    "send,                      sent,",
    "send bounce,               sent,",
    "send bounce dismiss,       sent,",
    "send bounce resend,        sent,",
    "send bounce resend reject, sent,",
    "reject,                    sent,",
    "reject resend,             sent,",
    "wait,                      failed,    BOUNCED",
    "send,                      failed,    BOUNCED",
    "send bounce,               failed,    BOUNCED",
    "send bounce deliver,       failed,    BOUNCED",
    "send bounce resend,        failed,    OUTCOME_UNKNOWN",
    "send bounce resend send,   failed,    BOUNCED",
    "reject resend,             failed,    BOUNCED",
    "reject resend,             erased,",
    "reject resend,             attention, OUTCOME_UNKNOWN"
  })
  void restoreSendsNothingAndListsOnlyWhatNoResendHasSettled(
      String inBackup, String outcome, String openCause) {
    play(inBackup);
    if (outcome.equals("attention")) {
      tableHasAttentionAnd();
    } else {
      tableHas(outcome);
    }

    rewind();
    restored.read();

    assertThat(store.texts("select event_id from inbox")).isEmpty();
    assertThat(
            store.texts(
                "select cause from dead_letter where state = 'OPEN' and not is_resent(event_id)"))
        .isEqualTo(Stream.ofNullable(openCause).toList());
    store.run("insert into finished_email (event_id) values (?)", id(email));
    assertThat(posted().getOrDefault(id(email), "attention"))
        .as("for the next restore")
        .isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"send bounce, sent, failed", "send bounce resend send, failed, sent"})
  void unpostedOutcomeIsNewerThanItsRow(String inBackup, String inRow, String outcome) {
    play(inBackup);
    store.run("insert into finished_email (event_id) values (?)", id(email));
    tableHas(inRow);

    rewind();
    restored.read();

    assertThat(posted()).isEqualTo(Map.of(id(email), outcome));
  }

  @ParameterizedTest
  @ValueSource(strings = {"reject resend", "discard resend"})
  void resendThatMayHaveBeenDiscardedIsLeftToAPerson(String inBackup) {
    play(inBackup);
    List<String> resend = store.texts("select event_id from inbox");
    tableHas("discarded");

    rewind();
    restored.read();

    assertThat(store.texts("select event_id from inbox")).isEmpty();
    assertThat(store.texts("select event_id from dead_letter where state = 'OPEN'"))
        .isEqualTo(resend);
    assertPostsAttention("OUTCOME_UNKNOWN");
  }

  @ParameterizedTest
  @CsvSource({"send resend, sent", "reject resend erase resend, erased"})
  void earlierOutcomeDoesNotCloseAWaitingResend(String inBackup, String outcome) {
    play(inBackup);
    tableHas(outcome);

    rewind();
    restored.read();

    assertThat(store.texts("select event_id from inbox")).hasSize(1);
  }

  @Test
  void settledEmailIsDatedAtItsRowButNotPrunedEarlyAndItsCopyStaysInDoubt() {
    NewEmail copy = GivenStore.shopCopyOf(email);
    store.possiblySent.remember(id(email), Instant.parse("2020-01-02T03:04:05Z"));
    tableHas("sent");
    rewind();
    restored.read();

    store.enqueue(email, copy);
    store.statements.update(
        SqlFile.read(Pruning.class, "prune-ledger.sql"), Map.of("retention", "P45D", "batch", 10));

    assertThat(
            store.texts(
                "select concat(sent_at at time zone 'UTC', ' ', warnings) from processed_event where state = 'SENT'"))
        .singleElement()
        .asString()
        .startsWith("2020-01-02 03:04:05")
        .contains("earliest possible time");
    assertThat(store.claimOnly(copy).unknown()).isNotNull();
  }

  @Test
  void bounceThatItsRowHasClosedNoLongerCountsAsUndelivered() {
    play("send bounce");
    store.run(
        "insert into delivery_report (id, message_id, kind, at, event_id) values ('r', 'm', 'BOUNCED', now(), ?)",
        id(email));
    tableHas("sent");

    rewind();
    restored.read();

    assertThat(store.texts("select id from standing_failure")).isEmpty();
    assertThat(store.texts("select warnings from processed_event"))
        .singleElement()
        .asString()
        .contains("resent or delivered");
  }

  /** Applies each word to the email or its latest resend, and returns the last posted outcomes. */
  private Map<UUID, String> play(String history) {
    Map<UUID, String> outcomes = new HashMap<>();
    NewEmail latest = email;
    store.enqueue(email);
    for (String step : history.split(" ", -1)) {
      String ofLatest = " from processed_event where event_id = '" + id(latest) + "'";
      switch (step) {
        case "wait" -> {}
        case "send" -> store.markSent(store.claimOnly(latest));
        case "reject" -> store.deadLetter(store.claimOnly(latest), Cause.REJECTED);
        case "timeout" -> store.deadLetter(store.claimOnly(latest), Cause.OUTCOME_UNKNOWN);
        case "discard" -> store.waiting.discard(id(latest), "ani", "test");
        case "erase" -> store.results.markErased(List.of(new Erased(store.claimOnly(latest))));
        case "dismiss" ->
            store.texts(
                "select discard_dead_letters(array(select id from dead_letter), 'ani', 'called')");
        case "bounce" ->
            store.texts(
                "select open_dead_letter(event_id, order_id, 'BOUNCED', '', 1, now(), now(), true)"
                    + ofLatest);
        case "deliver" -> store.texts("select resolve_dead_letters(array[event_id])" + ofLatest);
        case "resend" -> latest = resend();
        default -> throw new IllegalArgumentException(step);
      }
      outcomes.putAll(posted());
    }
    return outcomes;
  }

  private NewEmail resend() {
    UUID order = email.envelope().orderId();
    NewEmail resend = GivenStore.email(order, email.envelope().type(), email.position());
    store.statements.query(
        SqlFile.read(Redeliveries.class, "record-resend.sql"),
        Map.of(
            "event",
            id(resend),
            "order",
            order,
            "original",
            id(email),
            "operator",
            "ani",
            "reason",
            "typo",
            "recipient",
            "b***@example.com",
            "redirected",
            true,
            "supersedes",
            store.texts("select id from dead_letter").stream()
                .map(Long::valueOf)
                .toArray(Long[]::new)),
        (row, _) -> row.getInt(1));
    store.enqueue(resend);
    return resend;
  }

  private static void fail(NewEmail email, Cause cause) {
    store.enqueue(email);
    store.deadLetter(store.claimOnly(email), cause);
  }

  private void replay() {
    store.texts("select replay_dead_letters(array(select id from dead_letter), 'REPLAY')");
    store.enqueue(email);
  }

  private void assertPostsAttention(String reason) {
    assertThat(postedAttention()).containsExactly(id(email) + " " + reason);
  }

  private List<String> postedAttention() {
    attention.post();
    return attentionInRequests();
  }

  private List<String> attentionInRequests() {
    var requests = orders.findAll(postRequestedFor(urlEqualTo(ATTENTION)));
    orders.resetRequests();
    return requests.stream()
        .flatMap(it -> JsonMapper.shared().readTree(it.getBody()).get("attention").valueStream())
        .map(
            it ->
                it.get("eventId").asString()
                    + " "
                    + (it.hasNonNull("reason") ? it.get("reason").asString() : "cleared"))
        .toList();
  }

  private static void send(NewEmail email) {
    store.enqueue(email);
    store.markSent(store.claimOnly(email));
  }

  private static void rewind() {
    store.checkpoints.recordRewind(store.checkpoints.read(), 0, false, Duration.ofMinutes(1));
  }

  /** During its post, PostgreSQL ends the transaction, and another instance takes the batch. */
  private static OrderServiceClient overtakenBy(String otherInstance) {
    OrderServiceClient client = mock();
    doAnswer(
            _ -> {
              database.execute(
                  "select pg_terminate_backend(pid, 60000) from pg_stat_activity where datname = current_database() and state = 'idle in transaction'");
              database.execute(otherInstance);
              store.connection.resetConnection(); // as a pool would
              return null;
            })
        .when(client)
        .post(any(), any(), any());
    return client;
  }

  private static void table(String field) {
    orders.stubFor(
        get("/shop-outbox")
            .willReturn(
                okJson(
                    "{\"enabled\":true,\"waiting\":0,\"late\":false,\"failed\":0,\"rows\":[],\"failingTasks\":[],"
                        + field
                        + "}")));
  }

  /** The email's rows are on the second page. */
  private void tableHas(String... outcomes) {
    var rows = Stream.of(outcomes).map(it -> Map.of("eventId", id(email), "outcome", it)).toList();
    secondPageIs(Map.of("outcomes", rows, "attention", List.of()));
  }

  private void tableHasAttentionAnd(String... outcomes) {
    var rows = Stream.of(outcomes).map(it -> Map.of("eventId", id(email), "outcome", it)).toList();
    secondPageIs(
        Map.of(
            "outcomes",
            rows,
            "attention",
            List.of(Map.of("eventId", id(email), "reason", "REJECTED"))));
  }

  private static void secondPageIs(Map<String, ?> page) {
    table("\"keepsOutcomes\":true");
    orders.stubFor(
        get("/email-outcomes?after=0")
            .willReturn(okJson("{\"outcomes\":[],\"attention\":[],\"next\":7}")));
    orders.stubFor(
        get("/email-outcomes?after=7")
            .willReturn(okJson(JsonMapper.shared().writeValueAsString(page))));
  }

  /** Runs the step, and returns the outcomes in its requests. */
  private Map<UUID, String> posted() {
    finished.post();
    Map<UUID, String> outcomes = new HashMap<>();
    orders.findAll(postRequestedFor(urlEqualTo("/email-outcomes"))).stream()
        .flatMap(it -> JsonMapper.shared().readTree(it.getBody()).get("outcomes").valueStream())
        .forEach(
            it ->
                outcomes.put(
                    UUID.fromString(it.get("eventId").asString()), it.get("outcome").asString()));
    orders.resetRequests();
    return outcomes;
  }
}
