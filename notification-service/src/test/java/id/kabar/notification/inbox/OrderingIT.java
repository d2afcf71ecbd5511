package id.kabar.notification.inbox;

import static id.kabar.notification.store.GivenStore.email;
import static id.kabar.notification.store.GivenStore.id;
import static id.kabar.notification.store.GivenStore.receipt;
import static id.kabar.notification.store.GivenStore.refundAfter;
import static id.kabar.notification.store.GivenStore.shopCopyOf;
import static id.kabar.notification.store.GivenStore.upTo;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.deadletter.ReplayKind;
import id.kabar.notification.deadletter.ReplayRequest;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.OrderPosition;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import id.kabar.testservers.Database;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An order's emails are claimed in sequence, and none waits forever. */
class OrderingIT {

  private static final Database DATABASE = GivenStore.migratedDatabase();

  @AutoClose private final GivenStore store = new GivenStore(DATABASE);
  private final NewEmail receipt = receipt();
  private final NewEmail refund = refundAfter(receipt);

  @BeforeEach
  void emptyQueue() {
    store.empty();
  }

  @Test
  void eventsThatArriveInReverseAreSentInSequence() {
    NewEmail second = refundAfter(refund);
    for (NewEmail early : List.of(second, refund)) {
      assertThat(store.inbox.enqueue(new Batch(List.of(early)), upTo(10)).claimed()).isEmpty();
      assertThat(store.claim()).isEmpty();
    }
    store.enqueue(receipt);

    for (NewEmail next : List.of(receipt, refund, second)) {
      ClaimedEmail claimed = store.claimOnly(next);
      assertThat(store.claim()).isEmpty();
      store.markSent(claimed);
    }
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
    assertThat(store.expiry.deadLetterWaiting()).isTrue();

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
    List<Long> ids =
        store
            .jdbc
            .sql("select id from dead_letter where event_id = ?")
            .param(id(email))
            .query(Long.class)
            .list();
    assertThat(
            store.replays.replay(
                ids,
                new ReplayRequest("service", null, "outage", 500),
                ReplayKind.REDRIVE,
                null,
                false))
        .isOne();
  }
}
