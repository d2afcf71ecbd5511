package id.kabar.orders.order.history;

import id.kabar.orders.event.EventPosition;
import id.kabar.orders.event.OrderCancelled;
import id.kabar.orders.event.OrderConfirmed;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.event.OrderSnapshot;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.PastEvents;
import jakarta.persistence.Entity;
import java.time.Instant;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;

/**
 * A confirmation, payment or cancellation that the order's row does not hold. Its reference is the
 * event's type.
 */
@Entity
@Immutable
class Milestone extends FollowUp {

  private @Nullable Instant reportedAt;

  protected Milestone() {}

  Milestone(OrderEvent event) {
    super(event, event.type());
    this.reportedAt =
        switch (event) {
          case OrderConfirmed it -> it.orderedAt();
          case OrderCancelled it -> it.cancelledAt();
          default -> null;
        };
  }

  @Override
  OrderEvent toEvent(Order order) {
    OrderSnapshot unpaid = PastEvents.of(order).snapshot(false, createdAt);
    EventPosition position = position(null); // no milestone follows a payment
    return switch (reference) {
      case "OrderConfirmed" -> new OrderConfirmed(eventId, unpaid, createdAt, position, reportedAt);
      case "OrderPaid" ->
          new OrderPaid(
              eventId, PastEvents.of(order).snapshot(true, createdAt), createdAt, position);
      case "OrderCancelled" -> new OrderCancelled(eventId, unpaid, createdAt, position, reportedAt);
      default ->
          throw new IllegalStateException(
              "Unknown milestone " + reference + " of order " + orderId);
    };
  }
}
