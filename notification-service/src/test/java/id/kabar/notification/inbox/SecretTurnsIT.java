package id.kabar.notification.inbox;

import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static id.kabar.notification.store.GivenStore.refundAfter;
import static id.kabar.notification.store.GivenStore.upTo;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import id.kabar.testservers.Database;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Secret emails (S) and the others (r) take turns. */
@Tag("slow")
@Tag("sql")
class SecretTurnsIT {

  static final String SECRET =
      "{\"emailId\":1,\"kind\":\"a\",\"expiresAt\":\"2999-01-01T00:00:00Z\",\"secret\":true}";

  private static final Database DATABASE = GivenStore.migratedDatabase();

  @AutoClose private final GivenStore store = new GivenStore(DATABASE);

  @BeforeEach
  void emptyQueue() {
    store.empty();
    store.run("update provider set quota = false");
    store.run("update ledger_checkpoint set server = null");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 12})
  void olderReceiptsAlternateWithAFloodOfSecrets(int perClaim) {
    store.enqueue(receipts(3));
    enqueueSecrets(500);

    assertThat(claim(12 / perClaim, perClaim)).isEqualTo("SrSrSrSSSSSS");
  }

  @Test
  void newReceiptGetsTheNextTurnOfAFlood() {
    enqueueSecrets(500);
    assertThat(claim(2, 1)).isEqualTo("SS");

    store.enqueue(receipt());

    assertThat(claim(2, 1)).isEqualTo("rS");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void secretGoesFirstAfterAnyNumberOfReceipts(int sent) {
    store.enqueue(receipts(20));
    claim(sent, 1);

    enqueueSecrets(1);

    assertThat(claim(1, 4)).isEqualTo("Srrr");
  }

  @Test
  void turnOfABlockedEmailGoesToASecret() {
    store.enqueue(refundAfter(receipt()));
    enqueueSecrets(5);

    assertThat(claim(1, 4)).isEqualTo("SSSS");
  }

  @Test
  void secretThatKeepsFailingTakesOnlyItsTurns() {
    store.enqueue(receipts(10));
    enqueueSecrets(1);

    for (int attempt = 1; attempt <= 7; attempt++) {
      List<ClaimedEmail> secret = store.claims.claim(upTo(1));
      store.retry(secret.getFirst(), Cause.PROVIDER_UNAVAILABLE);
      assertThat(letters(secret) + claim(1, 1)).isEqualTo("Sr");
    }
  }

  @Test
  void probesAlternateToo() {
    enqueueSecrets(500);
    store.enqueue(receipt());
    var probes = new StringBuilder();

    for (int probe = 0; probe < 3; probe++) {
      store.run("update provider set shut_until = now() - interval '1 s'");
      probes.append(letters(store.claims.claimProbe(upTo(1))));
    }

    assertThat(probes).hasToString("SrS");
  }

  @Test
  void timedProbesAlternateAlsoAmongEmailsThatHaveFailed() {
    givenAFailedSecretBehindFailedReceipts();

    assertThat(failedProbe() + failedProbe() + failedProbe() + failedProbe()).isEqualTo("SrSr");
  }

  @Test
  void untriedProbeTakesNoFailedSecretAndLeavesTheTimedTurn() {
    givenAFailedSecretBehindFailedReceipts();
    assertThat(failedProbe()).isEqualTo("S");

    for (int probe = 0; probe < 2; probe++) {
      store.enqueue(receipt());
      store.run("update inbox set due_at = now(); update provider set untried_probe_at = now()");
      assertThat(letters(store.claims.claimUntriedProbe(upTo(1)))).isEqualTo("r");
    }

    assertThat(failedProbe()).isEqualTo("r");
  }

  @Test
  void outageSpreadsUnknownOutcomesOverAllEmails() {
    givenAFailedSecretBehindFailedReceipts();
    store.run("update processed_event set unknown_since = now(), unknown_provider = 'smtp'");
    assertThat(failedProbe() + failedProbe()).isEqualTo("rr");

    store.run("update provider set quota = true");
    assertThat(failedProbe()).isEqualTo("S");
  }

  private void givenAFailedSecretBehindFailedReceipts() {
    store.enqueue(receipts(40));
    store.claims.claim(upTo(40)).forEach(each -> store.retry(each, Cause.PROVIDER_UNAVAILABLE));
    enqueueSecrets(1);
    store.retry(store.claims.claim(upTo(1)).getFirst(), Cause.PROVIDER_UNAVAILABLE);
  }

  private String failedProbe() {
    store.run("update provider set shut_until = now() - interval '1 s'");
    List<ClaimedEmail> probe = store.claims.claimProbe(upTo(1));
    store.retry(probe.getFirst(), Cause.PROVIDER_UNAVAILABLE);
    return letters(probe);
  }

  private static NewEmail[] receipts(int count) {
    return Stream.generate(GivenStore::receipt).limit(count).toArray(NewEmail[]::new);
  }

  private void enqueueSecrets(int count) {
    NewEmail[] emails = receipts(count);
    store.enqueue(emails);
    store.run(
        "update inbox set payload = convert_to(?, 'UTF8') where event_id = any(?)",
        SECRET,
        Stream.of(emails).map(GivenStore::id).toArray(UUID[]::new));
  }

  private String claim(int times, int limit) {
    return Stream.generate(() -> letters(store.claims.claim(upTo(limit))))
        .limit(times)
        .collect(joining());
  }

  private static String letters(List<ClaimedEmail> emails) {
    return emails.stream()
        .map(email -> StoredEvent.of(email.envelope().data()).json().has("secret") ? "S" : "r")
        .collect(joining());
  }
}
