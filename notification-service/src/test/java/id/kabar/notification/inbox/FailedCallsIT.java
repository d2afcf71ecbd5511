package id.kabar.notification.inbox;

import static id.kabar.notification.sending.failure.GivenFailures.diagnosis;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.sending.failure.Call;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import id.kabar.notification.store.Overdue;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("sql")
class FailedCallsIT {

  private static final String LIMIT = "550 Enough for now";

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private final FailedCalls calls = new FailedCalls(store.statements);

  @BeforeEach
  void emptyInbox() {
    store.empty();
  }

  /** An address is refused, and "ok" is an accepted email. Either may be the shop's copy. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # reply                    | calls                 | marked | late after ten minutes, if in a row
          550 Enough for now         | a@x b@x               | 0 |
          550 Enough for now         | a@x b@x a@x           | 0 |
          550 Enough for now         | a@x b@x copy@x        | 0 |
          550 Enough for now         | a@x b@x c@x           | 3 | 3
          550 Enough for now         | a@x copy@x b@x c@x    | 4 | 3
          550 Enough for now         | a@x b@x c@x copy-ok   | 3 | 3
          550 Enough for now         | a@x b@x c@x ok d@x    | 4 |
          550 Enough for now         | a@x ok b@x ok c@x     | 3 |
          451 4.7.1 Try again later  | ok a@x b@x c@x        | 3 | 3
          554 Spam                   | a@x ok b@x c@x        | 0 |
          554 Spam                   | a@x b@x c@x ok d@x    | 4 |
          450 4.1.2 Domain not found | a@x b@x c@y           | 0 | 0
          450 4.1.2 Domain not found | a@x ok a@y a@z        | 0 |
          450 4.1.2 Domain not found | a@x a@y a@z           | 3 | 3
          450 4.1.2 Domain not found | a@x a@y a@z ok a@w    | 3 |
          452 4.2.2 Mailbox full     | a@x a@y a@z           | 0 | 0
          421 Closing                | a@x b@x c@x           | 0 | 3
          """)
  void comparesTheCallsOfSeveralRecipients(String reply, String sequence, int marked, Long late) {
    for (String step : sequence.split(" ", -1)) {
      ClaimedEmail email =
          claimed(
              step.startsWith("copy")
                  ? GivenStore.shopCopyOf(GivenStore.receipt())
                  : GivenStore.receipt());
      if (step.endsWith("ok")) {
        store.markSent(email);
      } else {
        refuse(email, step, reply);
      }
    }

    assertThat(store.texts("select event_id from failed_call where shared_at is not null"))
        .hasSize(marked);
    assertThat(calls.inARow(Duration.ofMinutes(10)).map(Overdue::count).orElse(0L)).isZero();
    assertThat(calls.inARow(Duration.ZERO).map(Overdue::count).orElse(null)).isEqualTo(late);
  }

  @Test
  void retriesAfterASuccessAreNoDelay() {
    List<ClaimedEmail> emails = threeRefused();
    store.markSent(claimed(GivenStore.receipt()));

    IntStream.range(0, 3).forEach(i -> refuse(emails.get(i), i + "@x", LIMIT));

    assertThat(calls.inARow(Duration.ZERO).map(Overdue::count)).hasValue(0L);
  }

  @Test
  void markOutlastsAnOutageButNotAWrongOrNewAddress() {
    List<ClaimedEmail> emails = threeRefused();

    assertThat(refuse(emails.get(0), "0@x", "421 Closing")).isEqualTo(RefusalMark.NONE);
    refuse(emails.get(1), "1@x", "550 5.1.1 User unknown");

    assertThat(refuse(emails.get(2), "new@x", LIMIT)).isEqualTo(RefusalMark.NONE);
    assertThat(refuse(emails.get(1), "1@x", "550 Other words")).isEqualTo(RefusalMark.NONE);
    assertThat(refuse(emails.get(0), "0@x", LIMIT)).isInstanceOf(RefusalMark.Repeated.class);
  }

  @Test
  void markExpiresOnce() {
    ClaimedEmail email = threeRefused().getFirst();
    store.run(
        "update failed_call set at = at - interval '26 h', shared_at = shared_at - interval '26 h'");

    assertThat(((RefusalMark.Repeated) refuse(email, "0@x", LIMIT)).age())
        .isGreaterThan(Duration.ofHours(26));
    assertThat(refuse(email, "0@x", LIMIT)).isEqualTo(RefusalMark.NONE);
  }

  @Test
  void markedEmailYieldsToOthersUntilItsAddressIsCorrected() {
    ClaimedEmail marked = threeRefused().getLast();
    List<UUID> order = List.of(marked.envelope().orderId());
    assertThat(store.claim()).extracting(ClaimedEmail::eventId).doesNotContain(marked.eventId());
    store.run("update inbox set due_at = now() + interval '1 hour'");
    store.run(
        "update provider set shut_until = now() + interval '5 min', untried_probe_at = now()");

    assertThat(calls.retryNow(order)).isEmpty();

    assertThat(store.claims.claimUntriedProbe(GivenStore.upTo(1)))
        .extracting(ClaimedEmail::eventId)
        .containsExactly(marked.eventId());
    assertThat(calls.retryNow(order)).as("with a call in flight").isEqualTo(order);
  }

  @Test
  void markedEmailDoesNotQueueBehindANewsletter() {
    store.enqueue(GivenStore.receipt());
    store.run("update inbox set priority = 'BULK'");

    threeRefused();

    assertThat(store.claim()).hasSize(3);
  }

  @Test
  void onlyAMarkedEmailMayPauseForAnHour() {
    threeRefused();
    refuse(claimed(GivenStore.receipt()), "other@x", "450 Later");

    assertThat(store.inbox.resetDueTimes(Duration.ofMinutes(20), false)).isOne();
    store.run("update inbox set due_at = due_at + interval '10 minutes'");
    assertThat(store.inbox.resetDueTimes(Duration.ofMinutes(20), false)).isEqualTo(3);
  }

  private List<ClaimedEmail> threeRefused() {
    List<ClaimedEmail> emails =
        Stream.generate(() -> claimed(GivenStore.receipt())).limit(3).toList();
    IntStream.range(0, 3).forEach(i -> refuse(emails.get(i), i + "@x", LIMIT));
    return emails;
  }

  private static ClaimedEmail claimed(NewEmail email) {
    store.enqueue(email);
    return store.claims.claim(GivenStore.upTo(1)).getFirst();
  }

  private RefusalMark refuse(ClaimedEmail email, String to, String reply) {
    var report =
        FailureReport.smtp(Stage.RECIPIENT, Integer.parseInt(reply.substring(0, 3)), reply);
    RefusalMark mark =
        Call.start(email.eventId(), to, false, email.shopCopy())
            .evidenceOf(diagnosis(report))
            .map(calls::record)
            .orElseThrow();
    store.results.retryLater(
        List.of(new Retry(email, GivenStore.failure(Cause.REJECTED), 0, FailedCalls.MAX_PAUSE)));
    return mark;
  }
}
