package id.kabar.notification.inbox;

import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static id.kabar.notification.store.GivenStore.upTo;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.recovery.redelivery.GivenReplays;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An email whose claims keep expiring is set aside, and the others of its batch are not. */
@Tag("slow")
@Tag("sql")
class RepeatedCrashesIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private final NewEmail email = receipt();

  @BeforeEach
  void enqueue() {
    store.empty();
    store.enqueue(email);
  }

  @Test
  void batchIsClaimedAtOnceAfterOneCrashAndSeparatedAfterTwo() {
    store.enqueue(receipts(19));
    assertThat(claim()).hasSize(20);

    crash();
    assertThat(claim()).hasSize(20);

    crash();
    assertThat(claim()).isEmpty();
    assertThat(store.texts("select distinct due_at from inbox")).hasSizeGreaterThan(10);
    assertThat(store.texts("select due_at <= now() + interval '1 hour' from inbox"))
        .containsOnly("t");
    assertThat(claimAfterPostponement()).hasSize(20);
  }

  @Test
  void fifthExpirySetsTheEmailAsideAndAReplayStartsAtZero() {
    crashWhileClaimed(5);

    assertThat(claim()).isEmpty();

    assertThat(store.texts("select cause || ': ' || detail from dead_letter"))
        .singleElement()
        .asString()
        .startsWith("UNEXPECTED: This email may be crashing notification-service: 5 attempts");
    assertThat(store.texts("select unknown_since is null from processed_event"))
        .containsExactly("t");
    assertThat(new GivenReplays(store).redrive(id(email))).isOne();
    crashWhileClaimed(5);
  }

  @Test
  void emailThatMayHaveBeenSentKeepsThatDoubt() {
    store.markMayBeSent(store.claimOnly(email), "smtp");
    crash();
    crashWhileClaimed(4);

    assertThat(claim()).isEmpty();

    assertThat(store.texts("select cause || ': ' || detail from dead_letter"))
        .singleElement()
        .asString()
        .startsWith("OUTCOME_UNKNOWN: This email may be crashing")
        .endsWith("may have been accepted");
    assertThat(store.texts("select unknown_provider from processed_event")).containsExactly("smtp");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resultResetsTheCountEvenIfItComesAfterATakeover(boolean late) {
    ClaimedEmail first = store.claimOnly(email);
    crash();
    crashWhileClaimed(3);
    ClaimedEmail fifth = claimAfterPostponement().getFirst();

    store.retry(late ? first : fifth, Cause.PROVIDER_UNAVAILABLE);

    crash();
    crashWhileClaimed(late ? 4 : 5);
    assertThat(store.texts("select cause from dead_letter")).isEmpty();
  }

  /** The service restarts so slowly that every postponement has ended, which separates nothing. */
  @Test
  void neighborsOfSeveralSuchEmailsAreSent() {
    NewEmail[] others = receipts(22);
    store.enqueue(others);
    var crashing = List.of(id(email), id(others[7]), id(others[21]));

    for (int round = 0; round < 200 && !store.texts("select 1 from inbox").isEmpty(); round++) {
      List<ClaimedEmail> batch = claimAfterPostponement();
      if (batch.stream().map(ClaimedEmail::eventId).anyMatch(crashing::contains)) {
        crash();
      } else {
        batch.forEach(store::markSent);
      }
    }

    assertThat(store.texts("select event_id from dead_letter"))
        .containsExactlyInAnyOrderElementsOf(crashing.stream().map(String::valueOf).toList());
    assertThat(store.texts("select 1 from processed_event where state = 'SENT'")).hasSize(20);
  }

  @Test
  void afterThreeExpiriesOnlyOneEmailIsInFlightAndNewEmailsDoNotWait() {
    store.enqueue(receipt());
    for (int crashes = 0; crashes < 3; crashes++) {
      assertThat(claimAfterPostponement()).hasSize(2);
      crash();
    }

    List<ClaimedEmail> inFlight = claimAfterPostponement();
    NewEmail later = receipt();
    store.enqueue(later);

    assertThat(inFlight).hasSize(1);
    assertThat(claimAfterPostponement()).map(ClaimedEmail::eventId).containsExactly(id(later));
    store.markSent(inFlight.getFirst());
    assertThat(claimAfterPostponement()).hasSize(1);
  }

  @Test
  void previousVersionContinuesTheCount() {
    crashWhileClaimed(4);

    assertThat(ReleasedClaim.claimOne(store)).containsExactly("WAITS_AFTER_CRASHES");
    store.run("update inbox set due_at = now()");
    assertThat(ReleasedClaim.claimOne(store)).containsExactly("CLAIMED");

    assertThat(store.texts("select expired_claims from inbox")).containsExactly("4");
  }

  private void crashWhileClaimed(int times) {
    for (int i = 0; i < times; i++) {
      assertThat(claimAfterPostponement()).map(ClaimedEmail::eventId).containsExactly(id(email));
      crash();
    }
  }

  private static NewEmail[] receipts(int count) {
    return Stream.generate(GivenStore::receipt).limit(count).toArray(NewEmail[]::new);
  }

  private static List<ClaimedEmail> claim() {
    return store.claims.claim(upTo(100));
  }

  private static List<ClaimedEmail> claimAfterPostponement() {
    List<ClaimedEmail> claimed = claim();
    if (!claimed.isEmpty()) {
      return claimed;
    }
    store.run("update inbox set due_at = least(due_at, now())");
    return claim();
  }

  /** The claims expire, and their emails are due at that instant. */
  private static void crash() {
    store.run(
        """
        with expired as (
          update processed_event set claim_expires_at = now() - interval '1 s'
          where claim_expires_at > now()
          returning event_id, claim_expires_at)
        update inbox i set due_at = claim_expires_at from expired e where e.event_id = i.event_id
        """);
  }
}
