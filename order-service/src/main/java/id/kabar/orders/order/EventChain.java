package id.kabar.orders.order;

import id.kabar.orders.event.EventPosition;
import jakarta.persistence.Embeddable;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The end of an order's events, each of which names its predecessor. An ordinary payment, one with
 * a receipt and without {@code payLater}, is not counted as a follow-up, even after a requested
 * email, as in the orders that 0.2.0 stored.
 *
 * @param lastEventId null until the first follow-up
 */
@Embeddable
record EventChain(int followUps, @Nullable UUID lastEventId, @Nullable Instant lastEventAt) {

  static final EventChain EMPTY = new EventChain(0, null, null);

  /** What the other events need to know of the payment. The time is null until there is one. */
  record RecordedPayment(
      @Nullable UUID eventId, @Nullable Instant at, boolean hasReceipt, boolean paidLater) {

    boolean isOrdinary() {
      return hasReceipt && !paidLater;
    }

    /**
     * The refunds and parcels of an ordinary order follow its payment, even if the clocks of two
     * instances differ.
     */
    boolean precedes(Instant time) {
      return at != null && (!paidLater || !time.isBefore(at));
    }

    @Nullable UUID eventIdAt(Instant time) {
      return hasReceipt && precedes(time) ? eventId : null;
    }
  }

  boolean hasFollowUps() {
    return followUps > 0;
  }

  /**
   * The position of an ordinary payment, or of the next follow-up of an order without one.
   *
   * @param paymentEventId of a payment that precedes the event
   */
  EventPosition next(@Nullable UUID paymentEventId) {
    return new EventPosition(followUps + 1, paymentEventId, lastEventId, lastEventAt);
  }

  EventPosition nextFollowUp(RecordedPayment payment, Instant now) {
    if (!payment.isOrdinary()) {
      return next(payment.eventIdAt(now));
    }
    return hasFollowUps()
        ? new EventPosition(followUps + 2, payment.eventId(), lastEventId, lastEventAt)
        : new EventPosition(2, payment.eventId(), payment.eventId(), payment.at());
  }

  EventChain withFollowUp(UUID eventId, Instant at) {
    return new EventChain(followUps + 1, eventId, at);
  }

  EventChain withOrdinaryPayment(UUID eventId, Instant at) {
    return hasFollowUps() ? new EventChain(followUps, eventId, at) : this;
  }
}
