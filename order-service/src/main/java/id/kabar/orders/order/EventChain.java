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

  /** The position of the next follow-up of an order that has an ordinary payment. */
  EventPosition nextAfterPayment(@Nullable UUID paymentEventId, @Nullable Instant paymentAt) {
    return hasFollowUps()
        ? new EventPosition(followUps + 2, paymentEventId, lastEventId, lastEventAt)
        : new EventPosition(2, paymentEventId, paymentEventId, paymentAt);
  }

  EventChain withFollowUp(UUID eventId, Instant at) {
    return new EventChain(followUps + 1, eventId, at);
  }

  EventChain withOrdinaryPayment(UUID eventId, Instant at) {
    return hasFollowUps() ? new EventChain(followUps, eventId, at) : this;
  }
}
