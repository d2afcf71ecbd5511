package id.kabar.orders.order;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.event.EventPosition;
import id.kabar.orders.event.OrderCancelled;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.event.OrderSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Derives from an order's current row what its earlier events contained, so that they can be
 * rebuilt. An instance is valid until the order's next transition.
 *
 * <p>The payment or cancellation of an ordinary order is stored in that row, unless a requested
 * email precedes it. Every other event is a {@code FollowUp}, or has an {@code OrderEventSource}.
 */
public final class PastEvents {

  private final Order order;
  private final EventChain chain;
  private final EventChain.RecordedPayment payment;
  private final @Nullable Instant dataExpiredAt;

  private PastEvents(Order order) {
    this.order = order;
    this.chain = order.eventChain();
    this.payment = order.recordedPayment();
    this.dataExpiredAt = order.lastExpiryAt();
  }

  public static PastEvents of(Order order) {
    return new PastEvents(order);
  }

  /**
   * The event that the order's row stores, unless a follow-up has its id. A payment whose id was
   * not stored takes the given one.
   */
  public Optional<OrderEvent> ownEvent(UUID defaultPaymentId) {
    if (payment.isOrdinary()) {
      UUID eventId = requireNonNullElse(order.paymentEventId(), defaultPaymentId);
      Instant recordedAt = requireNonNull(payment.at());
      return Optional.of(
          new OrderPaid(eventId, snapshot(true, recordedAt), recordedAt, EventPosition.FIRST));
    }
    UUID lastEventId = chain.lastEventId();
    if (order.status() != OrderStatus.CANCELLED || order.isPaidLater() || lastEventId == null) {
      return Optional.empty();
    }
    Instant recordedAt = requireNonNull(chain.lastEventAt());
    return Optional.of(
        new OrderCancelled(
            lastEventId,
            snapshot(false, recordedAt),
            recordedAt,
            EventPosition.FIRST,
            order.changes().cancellation().map(OrderChange::reportedAt).orElse(null)));
  }

  public @Nullable UUID paymentEventIdAt(Instant time) {
    return payment.eventIdAt(time);
  }

  /** The order for an event of that time: without a payment that was recorded after it. */
  public OrderSnapshot snapshotAt(Instant time) {
    return snapshot(payment.precedes(time), time);
  }

  /** The order for a stored event of that time, after its payment or before it. */
  public OrderSnapshot snapshot(boolean withPayment, Instant time) {
    OrderSnapshot current = order.snapshot(withPayment);
    Instant expiredAt = expiryOfEventAt(time);
    return expiredAt == null ? current : current.expired(expiredAt);
  }

  /**
   * When the data of an event of that time expired; null if it has not. An event that expired is at
   * least a day older than the expiry, so half a day separates it from those after a correction,
   * even if clocks differ.
   */
  public @Nullable Instant expiryOfEventAt(Instant time) {
    return dataExpiredAt != null
            && (order.isExpired() || time.isBefore(dataExpiredAt.minus(Duration.ofHours(12))))
        ? dataExpiredAt
        : null;
  }
}
