package id.kabar.notification.inbox;

import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static id.kabar.notification.store.GivenStore.refundAfter;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import id.kabar.testservers.Database;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An expired email is finished wherever it waits. */
@Tag("slow")
@Tag("sql")
class ExpiredEmailsIT {

  private static final Database DATABASE = GivenStore.migratedDatabase();

  @AutoClose private final GivenStore store = new GivenStore(DATABASE);
  private final NewEmail email =
      with("{'emailId': 1, 'kind': 'a', 'expiresAt': '2999-01-01T00:00:00Z', 'secret': true}");

  @BeforeEach
  void emptyQueue() {
    store.empty();
    store.run("update ledger_checkpoint set server = null");
  }

  @Test
  void expiredEmailIsNotClaimedOrQueuedAgainAndDoesNotBlockItsOrder() {
    NewEmail next = refundAfter(email);
    store.enqueue(email, next);
    expire();

    assertThat(store.claim()).isEmpty();

    assertThat(closed()).containsExactly("WITHDRAWN unsent");
    assertThat(store.enqueue(email)).isZero();
    store.claimOnly(next);
  }

  @Test
  void deadLetterIsClosedAtItsExpiryAndKeepsItsCause() {
    store.enqueue(email);
    store.deadLetter(store.claimOnly(email), Cause.REJECTED);
    assertThat(store.component(ExpiredEmails.class).closeBatch()).isZero();
    expire();

    assertThat(store.component(ExpiredEmails.class).closeBatch()).isOne();
    assertThat(closed()).containsExactly("REJECTED unsent");
  }

  @Test
  void callInFlightIsAwaitedAndACrashLeavesADoubt() {
    store.enqueue(email);
    store.markMayBeSent(store.claimOnly(email), "smtp");
    expire();
    assertThat(store.component(ExpiredEmails.class).closeBatch()).isZero();

    store.expireClaims();
    store.component(ExpiredEmails.class).closeAll();

    assertThat(closed()).containsExactly("WITHDRAWN in doubt");
  }

  @Test
  void nothingIsClosedWhileTheLedgerMayLackASend() {
    store.enqueue(email);
    expire();
    store.run("update ledger_checkpoint set server = 'restored'");

    assertThat(store.component(ExpiredEmails.class).closeBatch()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'expiresAt': '2001-01-01T00:00:00Z', 'secret': true}",
        "{'emailId': 1, 'kind': 'a', 'data': {'expiresAt': '2001-01-01T00:00:00Z', 'secret': true}}",
        "{'emailId': 1, 'kind': 'a', 'expiresAt': '2001-13-01T00:00:00Z'}",
        "'expiresAt' 'secret' \0\u00ff"
      })
  void otherUsesOfTheFieldNamesHaveNoEffect(String payload) {
    NewEmail other = with(payload);
    store.enqueue(other);

    store.claimOnly(other);
  }

  private void expire() {
    for (String table : List.of("inbox", "dead_letter")) {
      store.run(
          "update "
              + table
              + " set payload = replace(encode(payload, 'escape'), '2999-01-', '2001-01-')::bytea");
    }
  }

  private List<String> closed() {
    return store.texts(
        """
        select cause || case when unknown_since is null then ' unsent' else ' in doubt' end
        from dead_letter d join processed_event using (event_id)
        where d.state = 'DISCARDED' and expired_at is not null
        """);
  }

  private static NewEmail with(String payload) {
    NewEmail any = receipt();
    var envelope =
        new Envelope(
            id(any),
            any.envelope().orderId(),
            any.envelope().type(),
            payload.replace('\'', '"').getBytes(ISO_8859_1));
    return new NewEmail(envelope, null, any.headers(), null, any.occurredAt(), any.position());
  }
}
