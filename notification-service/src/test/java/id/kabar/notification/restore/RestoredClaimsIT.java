package id.kabar.notification.restore;

import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a claim means after a database has lost data. */
@Tag("slow")
class RestoredClaimsIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private final NewEmail email = receipt();

  @BeforeEach
  void enqueue() {
    store.empty();
    store.run(
        "update ledger_checkpoint set server = null, lost_until = null, restore_declared_at = null");
    store.enqueue(email);
  }

  @Test
  void claimFromBeforeARestoreCanNeitherSendNorClearTheDoubt() {
    ClaimedEmail stale = store.claimOnly(email);

    detectRestore();

    assertThat(store.markMayBeSent(stale, "smtp")).isFalse();
    store.retry(stale, Cause.PROVIDER_UNAVAILABLE);
    assertThat(store.claimOnly(email).unknown()).isNotNull();
  }

  @Test
  void callThatWasInFlightInTheBackupCountsAsAnAttempt() {
    store.markMayBeSent(store.claimOnly(email), "smtp");

    detectRestore();
    store.expireClaims();

    assertThat(store.claimOnly(email).unknown().count()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"-PT1M, false, true", "PT1M, false, false", "-PT1M, true, false"})
  void emailThatWasDiscardedAfterTheLastRecordedSendMayHaveBeenSent(
      Duration lastSend, boolean expired, boolean inDoubt) {
    store.deadLetter(store.claimOnly(email), Cause.REJECTED);
    store.texts(
        expired
            ? "select expire_dead_letters(array_agg(event_id)) from dead_letter"
            : "select discard_dead_letters(array_agg(id), 'sari', 'not needed') from dead_letter");
    store.run("update ledger_checkpoint set lost_until = now() + interval '2 minutes'");

    assertThat(store.possiblySent.markAllUnsent(Instant.now().plus(lastSend)))
        .isEqualTo(inDoubt ? 1 : 0);
  }

  @Test
  void ledgerTakesTheIdOfAnOrderThatWasReportedAgain() {
    store.deadLetter(store.claimOnly(email), Cause.UNEXPECTED);
    UUID order = UUID.randomUUID();
    var event = new Envelope(id(email), order, email.envelope().type(), email.envelope().data());

    store.enqueue(
        new NewEmail(event, null, email.headers(), null, Instant.now(), email.position()));
    store.markSent(store.claimOnly(email));

    assertThat(store.texts("select order_id from processed_event"))
        .containsExactly(order.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "restored, OrderPaid,          paidAt,     -PT1H, true",
    "restored, OrderRefunded,      refundedAt, -PT1H, true",
    "restored, OrderConfirmed,     orderedAt,  -PT1H, true",
    "restored, PaidOrderCancelled, cancelledAt, -PT1H, true",
    "restored, OrderShipped,       shippedAt,  -PT1H, true",
    "restored, OrderPaid,          paidAt,     PT1H,  false",
    "restored, OrderRefunded,      paidAt,     -PT1H, false",
    "restored, OrderTrackingAdded, shippedAt,  -PT1H, false",
    "detected, OrderPaid,          paidAt,     -PT1H, false"
  })
  void reportThatTheShopDatesBeforeADeclaredRestoreMayHaveBeenSent(
      String server, String name, String field, Duration fromNow, boolean inDoubt) {
    store.empty();
    store.run("update ledger_checkpoint set server = ?", server);
    store.checkpoints.recordRewind(store.checkpoints.read(), 0, false, Duration.ZERO);
    String type = "id.kabar." + name + ".v1";
    byte[] data = "{\"%s\":\"%s\"}".formatted(field, Instant.now().plus(fromNow)).getBytes(UTF_8);
    var report =
        new NewEmail(
            new Envelope(UUID.randomUUID(), UUID.randomUUID(), type, data),
            null,
            email.headers(),
            null,
            Instant.now().plusSeconds(60),
            StoredEvent.of(data).reportedAt(type),
            email.position());

    store.enqueue(report);

    assertThat(store.claimOnly(report).unknown() != null).isEqualTo(inDoubt);
  }

  @ParameterizedTest
  @CsvSource({
    "true,  kabar-taken-at,       PT0S,  true,  false",
    "true,  kabar-taken-at,       PT0S,  false, true",
    "true,  kabar-taken-at,       -PT1H, true,  true",
    "false, kabar-taken-at,       -PT1H, true,  false",
    "false, kabar-recovered-from, -PT1H, true,  true"
  })
  void rowIsInDoubtOnlyIfALostServerCanHaveMailedIt(
      boolean restored, String header, Duration fromNow, boolean ignoreTime, boolean inDoubt) {
    store.empty();
    if (restored) {
      store.texts("select declare_restore()");
    }
    Instant now = Instant.now();
    email.headers().add(header, now.plus(fromNow).toString().getBytes(UTF_8));
    if (ignoreTime) {
      email.headers().add("kabar-ignore-reported-time", "true".getBytes(UTF_8));
    }

    store.enqueue(
        new NewEmail(
            email.envelope(),
            null,
            email.headers(),
            null,
            now,
            now.minusSeconds(60),
            email.position()));
    if (restored) {
      store.checkpoints.recordRewind(store.checkpoints.read(), 0, false, Duration.ofMinutes(1));
    }

    assertThat(store.claimOnly(email).unknown() != null).isEqualTo(inDoubt);
  }

  @Test
  void rowThatOnlyOrdersHasLostIsMailed() {
    NewEmail recovered = enqueueRecoveredRow();

    assertThat(store.claimOnly(recovered).unknown()).isNull();
  }

  @Test
  void recoveredRowIsInDoubtIfTheLedgersLossIsDetectedLater() {
    NewEmail recovered = enqueueRecoveredRow();

    store.run("update ledger_checkpoint set lost_until = now() - interval '30 minutes'");
    store.possiblySent.markAllUnsent(Instant.EPOCH);

    assertThat(store.claimOnly(recovered).unknown()).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({"1 minute, true", "-1 minute, false"})
  void deadLetterMayHaveBeenReplayedOnlyIfItsEventPrecedesTheLoss(String end, boolean inDoubt) {
    store.deadLetter(store.claimOnly(email), Cause.REJECTED);

    store.run("update ledger_checkpoint set lost_until = now() + cast(? as interval)", end);

    assertThat(store.possiblySent.markAllUnsent(Instant.EPOCH)).isEqualTo(inDoubt ? 1 : 0);
  }

  @Test
  void moveIsDeclaredByAFunction() {
    store.texts("select declare_move()");

    assertThat(store.checkpoints.read().isDeclaredMoved()).isTrue();
  }

  /** The row is an hour old, and the ledger has been verified for a day. */
  private static NewEmail enqueueRecoveredRow() {
    store.empty();
    store.run("update reconciliation set covered_from = now() - interval '1 day'");
    store.run(
        "update ledger_checkpoint set server = ledger_server(), restarted_at = now() - interval '1 day'");
    NewEmail recovered = receipt();
    byte[] time = Instant.now().minus(Duration.ofHours(1)).toString().getBytes(UTF_8);
    recovered.headers().add("kabar-recovered-from", time).add("kabar-taken-at", time);
    store.enqueue(recovered);
    return recovered;
  }

  private static void detectRestore() {
    store.run("update ledger_checkpoint set lost_until = now() + interval '1 minute'");
    store.possiblySent.markAllUnsent(Instant.EPOCH);
  }
}
