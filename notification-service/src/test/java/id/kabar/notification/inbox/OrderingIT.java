package id.kabar.notification.inbox;

import static id.kabar.notification.store.GivenStore.email;
import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static id.kabar.notification.store.GivenStore.refundAfter;
import static id.kabar.notification.store.GivenStore.shopCopyOf;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.OrderPosition;
import id.kabar.notification.recovery.redelivery.GivenReplays;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import id.kabar.testservers.Database;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An order's emails are claimed in sequence, and none waits forever. */
@Tag("slow")
@Tag("sql")
class OrderingIT {

  private static final Database DATABASE = GivenStore.migratedDatabase();

  @AutoClose private final GivenStore store = new GivenStore(DATABASE);
  private final NewEmail receipt = receipt();
  private final NewEmail refund = refundAfter(receipt);

  @BeforeEach
  void emptyQueue() {
    store.empty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the receipt        | the refund waits | and after the maximum wait
          NOT_ARRIVED          | true             | false
          WAITING              | true             | true
          IN_A_REPLAY_JOB      | true             | false
          UNDER_ANOTHER_ORDER  | true             | false
          AWAITING_REDRIVE     | true             | true
          UNKNOWN_REDRIVE      | true             | false
          OUT_OF_REDRIVES      | false            | false
          REJECTED             | false            | false
          UNREADABLE           | false            | false
          SENT                 | false            | false
          """)
  void laterEmailWaitsForTheEarlierOne(String earlier, boolean waits, boolean waitsAfterMaxWait) {
    store.enqueue(receipt);
    switch (earlier) {
      case "NOT_ARRIVED" -> store.empty();
      case "WAITING" -> store.claimOnly(receipt);
      case "IN_A_REPLAY_JOB" -> store.run("update inbox set job_id = 1");
      case "UNDER_ANOTHER_ORDER" -> store.run("update inbox set order_id = gen_random_uuid()");
      case "AWAITING_REDRIVE" -> store.outageHold.deadLetterWaiting();
      case "UNKNOWN_REDRIVE" -> {
        store.outageHold.deadLetterWaiting();
        store.run("update processed_event set unknown_since = now()");
      }
      case "OUT_OF_REDRIVES" -> {
        store.outageHold.deadLetterWaiting();
        store.run("update dead_letter set redrives = 3");
      }
      case "REJECTED" -> store.deadLetter(store.claimOnly(receipt), Cause.REJECTED);
      case "UNREADABLE" -> {
        store.deadLetter(store.claimOnly(receipt), Cause.POISON);
        store.run("delete from processed_event; update dead_letter set event_id = null");
      }
      case "SENT" -> store.markSent(store.claimOnly(receipt));
      default -> throw new IllegalArgumentException(earlier);
    }
    store.enqueue(refund);

    assertThat(refundWaits("15 minutes")).isEqualTo(waits);
    assertThat(refundWaits("0")).isEqualTo(waitsAfterMaxWait);
  }

  private boolean refundWaits(String maxWait) {
    return store
        .jdbc
        .sql(
            """
            select waits_for_earlier_email(order_id, sequence, arrived, follows, false, since, cast(? as interval), 3)
            from inbox where event_id = ?
            """)
        .params(maxWait, id(refund))
        .query(Boolean.class)
        .single();
  }

  @Test
  void eventsThatArriveInReverseAreSentInSequence() {
    NewEmail second = refundAfter(refund);
    for (NewEmail early : List.of(second, refund)) {
      store.enqueue(early);
      assertThat(store.claim()).isEmpty();
    }
    store.enqueue(receipt);

    for (NewEmail next : List.of(receipt, refund, second)) {
      ClaimedEmail claimed = store.claimOnly(next);
      assertThat(store.claim()).isEmpty();
      store.markSent(claimed);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SENT", "SENT_WITH_NEXT_MARK", "ERASED", "REJECTED"})
  void resultThatEndsAnEmailMakesOnlyTheNextOneDue(String result) {
    ClaimedEmail first = givenPostponedBehindReceipt(refundAfter(refund), refund);

    switch (result) {
      case "SENT" -> store.markSent(first);
      case "SENT_WITH_NEXT_MARK" ->
          store.marks.mark(
              List.of(), "smtp", List.of(new Sent(first, "smtp", "message", System.nanoTime())));
      case "ERASED" -> store.results.markErased(List.of(new Erased(first)));
      case "REJECTED" -> store.deadLetter(first, Cause.REJECTED);
      default -> throw new IllegalArgumentException(result);
    }

    assertThat(dueEmails()).containsExactly(id(refund).toString());
    assertThat(store.claims.takeWokenLanes()).containsExactly(Lane.SMALL);
    assertThat(store.claims.takeWokenLanes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select add_waiting_to_ledger(?)::integer",
        "update inbox set job_id = 1 where event_id = ? returning 1",
        "update inbox set reported = true where event_id = ? returning 1"
      })
  void resultKeepsTheDueTimeOfABackoffOrAReplay(String change) {
    ClaimedEmail first = givenPostponedBehindReceipt(refund);
    store.jdbc.sql(change).param(id(refund)).query(Integer.class).single();

    store.markSent(first);

    assertThat(dueEmails()).isEmpty();
  }

  @Test
  void resultDoesNotWaitForTheLockOnTheNextEmail() {
    ClaimedEmail first = givenPostponedBehindReceipt(refund);
    try (var other = new GivenStore(DATABASE)) {
      other.run("begin");
      other.texts("select event_id from inbox where sequence = 2 for update");

      store.markSent(first);
    }

    assertThat(store.texts("select state from processed_event")).containsExactly("SENT");
  }

  private ClaimedEmail givenPostponedBehindReceipt(NewEmail... later) {
    store.enqueue(receipt);
    ClaimedEmail first = store.claimOnly(receipt);
    store.enqueue(later);
    store.run("update inbox set due_at = now() + interval '1 hour'");
    return first;
  }

  private List<String> dueEmails() {
    return store.texts("select event_id from inbox where due_at <= now()");
  }

  @Test
  void findsAReceiptOfThePreviousVersionByItsOrder() {
    UUID order = receipt.envelope().orderId();
    NewEmail unlinked = email(order, refund.envelope().type(), new OrderPosition(2, order, null));
    store.enqueue(unlinked);
    assertThat(store.claim()).isEmpty();

    store.run(
        """
        insert into processed_event (event_id, order_id, state, attempts, provider_message_id, sent_at)
        values (gen_random_uuid(), ?, 'SENT', 1, 'message', now())
        """,
        order);

    store.claimOnly(unlinked);
  }

  @Test
  void stopsWaitingForAReceiptThatNeverArrives() {
    store.enqueue(refund);
    store.run("update inbox set since = now() - interval '10 minutes'");
    assertThat(store.claim()).isEmpty();

    store.run("update inbox set since = now() - interval '16 minutes'");

    store.claimOnly(refund);
  }

  @Test
  void doesNotWaitForARejectedReceipt() {
    store.enqueue(receipt, refund);

    store.deadLetter(store.claimOnly(receipt), Cause.REJECTED);

    store.claimOnly(refund);
  }

  @Test
  void keepsTheSequenceThroughAnOutageThatDeadLettersBoth() {
    store.enqueue(receipt, refund);
    assertThat(store.outageHold.deadLetterWaiting()).isTrue();
    assertThat(store.texts("select detail from dead_letter"))
        .containsOnly("the provider was unavailable for a long time");

    redrive(refund);
    store.run("update inbox set since = now() - interval '1 hour'");
    assertThat(store.claim()).isEmpty();
    redrive(receipt);

    store.markSent(store.claimOnly(receipt));
    store.claimOnly(refund);
  }

  @Test
  void shopsCopyBlocksNoEmailOfTheCustomer() {
    store.enqueue(receipt, shopCopyOf(receipt), refund);
    List<ClaimedEmail> claimed = store.claim();
    assertThat(claimed).hasSize(2);

    claimed.stream().filter(each -> each.eventId().equals(id(receipt))).forEach(store::markSent);

    store.claimOnly(refund);
  }

  @Test
  void redeliveredEventGetsNoCopyThatWasConfiguredLater() {
    store.enqueue(receipt);
    store.markSent(store.claimOnly(receipt));

    assertThat(store.enqueue(receipt, shopCopyOf(receipt))).isZero();
  }

  private void redrive(NewEmail email) {
    assertThat(new GivenReplays(store).redrive(id(email))).isOne();
  }
}
