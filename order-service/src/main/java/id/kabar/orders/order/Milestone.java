package id.kabar.orders.order;

import id.kabar.orders.event.OrderCancelled;
import id.kabar.orders.event.OrderConfirmed;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.event.OrderSnapshot;
import jakarta.persistence.Entity;
import org.hibernate.annotations.Immutable;

/**
 * The confirmation, payment or cancellation of an order that is paid later or has requested emails.
 * Its reference is the event's type.
 */
@Entity
@Immutable
class Milestone extends FollowUp {

  protected Milestone() {}

  Milestone(OrderEvent event) {
    super(event, event.type());
  }

  @Override
  OrderEvent toEvent(Order order) {
    OrderSnapshot snapshot = order.snapshotAt(createdAt);
    return switch (reference) {
      case "OrderConfirmed" -> new OrderConfirmed(eventId, snapshot, createdAt, positionIn(order));
      case "OrderPaid" -> new OrderPaid(eventId, snapshot, createdAt, positionIn(order));
      case "OrderCancelled" -> new OrderCancelled(eventId, snapshot, createdAt, positionIn(order));
      default ->
          throw new IllegalStateException(
              "Unknown milestone " + reference + " of order " + orderId);
    };
  }
}
