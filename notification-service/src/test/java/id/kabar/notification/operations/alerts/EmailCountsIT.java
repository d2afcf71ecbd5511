package id.kabar.notification.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import id.kabar.notification.deadletter.DeadLetterRules;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.inbox.PendingEmails;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which stored emails are late, routine, or an operator's work. */
@Tag("slow")
@Tag("sql")
class EmailCountsIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private static final FailureMetrics failures =
      new FailureMetrics(
          store.statements, store.component(DeadLetterRules.class), new SimpleMeterRegistry());

  private final NewEmail email = GivenStore.receipt();

  @BeforeEach
  void oneEmailWaits() {
    store.empty();
    store.enqueue(email);
  }

  @ParameterizedTest
  @CsvSource({
    "ORDINARY, 0 minutes, 0",
    "ORDINARY, 11 minutes, 1",
    "SECRET, 11 minutes, 1",
    "BULK, 11 minutes, 0"
  })
  void anUnclaimedEmailBecomesLateUnlessItIsBulk(String priority, String waited, long late) {
    store.run(
        "update inbox set priority = ?, since = since - t, due_at = due_at - t from cast(? as interval) t",
        priority,
        waited);

    assertThat(lateEmails()).isEqualTo(late);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # cause,              provider, dead letter, late, late after another email was sent
          PROVIDER_UNAVAILABLE, smtp, ,          1, 0
          PROVIDER_UNAVAILABLE, smtp, OPEN,      1, 0
          PROVIDER_UNAVAILABLE, smtp, REPLAYED,  1, 0
          PROVIDER_UNAVAILABLE, smtp, DISCARDED, 0, 0
          REJECTED,             smtp, ,          0, 0
          REJECTED,             smtp, OPEN,      0, 0
          UNEXPECTED,           ,     ,          1, 1
          UNEXPECTED,           ,     OPEN,      0, 0
          """)
  void aFailedEmailIsLateOnlyForACauseThatOthersShare(
      Cause cause, String provider, String deadLetter, long late, long afterAnother) {
    if (deadLetter == null) {
      store.retry(store.claimOnly(email), cause);
    } else {
      store.deadLetter(store.claimOnly(email), cause);
    }
    store.run("update attempt set provider = ?", provider);
    store.run(
        "update inbox set since = since - interval '1 hour', due_at = now() + interval '1 hour'");
    store.run(
        "update dead_letter set state = ?, first_failed_at = now() - interval '1 hour'",
        deadLetter);
    assertThat(lateEmails()).isEqualTo(late);

    NewEmail another = GivenStore.receipt();
    store.enqueue(another);
    store.claim().stream()
        .filter(each -> each.eventId().equals(GivenStore.id(another)))
        .forEach(store::markSent);

    assertThat(lateEmails()).isEqualTo(afterAnother);
    assertThat(failures.countSentInLastHour(100)).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # cause              | reply             | change                                        | operator | support | last hour
          REJECTED             | 550 5.1.1         |                                                          | 0 | 1 | 1
          BOUNCED              | Permanent General |                                                          | 0 | 1 | 1
          BOUNCED              | Suppressed        |                                                          | 0 | 1 | 1
          NOT_SENT_BY_PROVIDER | Unsubscribed Address |                                                          | 0 | 0 | 0
          BOUNCED              | 5.7.515           |                                                          | 1 | 0 | 0
          NOT_SENT_BY_PROVIDER | mailbox full      |                                                          | 0 | 1 | 1
          REJECTED             | 550 5.1.1         | dead_letter set state = 'DISCARDED', settled_at = now()  | 0 | 0 | 1
          REJECTED             | 550 5.1.1         | dead_letter set last_failed_at = now() - interval '2 h'  | 0 | 1 | 0
          REJECTED             | 550 5.1.1         | processed_event set copy_of = gen_random_uuid()          | 1 | 0 | 0
          REJECTED             | 550 5.1.1         | processed_event set unknown_since = now()                | 1 | 0 | 0
          REJECTED             | 550 5.1.1         | processed_event set overridden_unknown_since = now()     | 1 | 0 | 0
          REJECTED             | rejected as spam  |                                                          | 1 | 0 | 0
          UNEXPECTED           | user unknown      |                                                          | 1 | 0 | 0
          PROVIDER_UNAVAILABLE | timeout           |                                                          | 0 | 0 | 0
          """)
  void aCustomersWrongAddressNeedsNoOperator(
      Cause cause, String reply, String change, long operator, long support, long lastHour) {
    store.deadLetter(store.claimOnly(email), cause);
    store.run("update dead_letter set detail = ?", reply);
    if (change != null) {
      store.run("update " + change);
    }

    failures.sample();

    assertThat(failures.latest().orElseThrow())
        .returns(operator, FailureMetrics.Sample::needingOperator)
        .extracting(FailureMetrics.Sample::wrongAddresses)
        .returns(support, WrongAddresses::open)
        .returns(lastHour, WrongAddresses::lastHour);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # change of its row in the ledger                                     | operator
          delete from processed_event                                           | 0
          update processed_event set attempts = 1                               | 0
          update processed_event set copy_of = gen_random_uuid()                | 1
          update processed_event set overridden_unknown_since = now()           | 1
          """)
  void aBounceOlderThanTheOtherEmailsKeepsItsMeaning(String change, long operator) {
    store.markSent(store.claimOnly(email));
    store.run("update processed_event set sent_at = now() - interval '1 year'");
    store.texts(
        "select open_dead_letter(event_id, order_id, 'BOUNCED', 'Permanent General', 1, sent_at, sent_at, false) from processed_event");
    store.run(change);
    NewEmail later = GivenStore.receipt();
    store.enqueue(later);
    store.markSent(store.claimOnly(later));

    failures.sample();

    assertThat(failures.latest().orElseThrow())
        .returns(operator, FailureMetrics.Sample::needingOperator)
        .returns(1 - operator, sample -> sample.wrongAddresses().open());
  }

  @Test
  void aPostponedEmailIsLateOnlyWhileThePrimaryProviderIsSuspendedAndItIsNoCopy() {
    store.run("update inbox set since = since - interval '1 hour'");
    assertThat(lateEmails()).isZero();
    assertThat(store.inbox.overdueFor(Duration.ofMinutes(10), true).count()).isOne();

    store.run("update inbox set copy_of = gen_random_uuid()");

    assertThat(store.inbox.overdueFor(Duration.ofMinutes(10), true).count()).isZero();
  }

  @Test
  void anEmailKeepsItsAgeAsADeadLetterAndAsAProbe() {
    store.run(
        "update inbox set since = since - interval '1 hour'; create temp table queued as table inbox");
    store.deadLetter(store.claimOnly(email), Cause.PROVIDER_UNAVAILABLE);
    PendingEmails asDeadLetter = store.inbox.pending();

    store.run(
        """
        insert into inbox overriding system value table queued;
        update inbox set reported = true, since = now();
        update dead_letter set state = 'REPLAYED'
        """);

    assertThat(List.of(asDeadLetter, store.inbox.pending()))
        .extracting(
            PendingEmails::emails,
            PendingEmails::deadLetters,
            each -> Duration.ofMillis(each.oldestMillis()).toHours())
        .containsExactly(tuple(1L, 1L, 1L), tuple(1L, 0L, 1L));
  }

  private static long lateEmails() {
    return store.inbox.overdueFor(Duration.ofMinutes(10), false).count();
  }
}
