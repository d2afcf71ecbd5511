package id.kabar.orders.order;

import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.OrderShipped;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.ErrorResponseException;

/**
 * Records refunds and shipments, once per reference. The order's row lock serializes concurrent
 * requests. Transactions work as in {@link OrderPayments}. Without an id, the request's number
 * identifies the order.
 */
@Service
@Transactional(noRollbackFor = ErrorResponseException.class)
class OrderFollowUps {

  private final VisibleOrders orders;
  private final Refunds refunds;
  private final Shipments shipments;
  private final OrderEvents events;
  private final Clock clock;

  OrderFollowUps(
      VisibleOrders orders, Refunds refunds, Shipments shipments, OrderEvents events, Clock clock) {
    this.orders = orders;
    this.refunds = refunds;
    this.shipments = shipments;
    this.events = events;
    this.clock = clock;
  }

  Recorded<OrderRefunded> refund(@Nullable UUID id, RefundOrder request) {
    Order order = orders.lock(id, request.orderNumber());
    Optional<Refund> earlier = refunds.findByOrderIdAndReference(order.id(), request.reference());
    if (earlier.isPresent()) {
      earlier.get().requireSameAs(request);
      return new Recorded<>(earlier.get().toEvent(order), false);
    }
    OrderRefunded event = order.refund(request, clock);
    refunds.save(new Refund(event));
    events.publish(event);
    return new Recorded<>(event, true);
  }

  Recorded<OrderShipped> ship(@Nullable UUID id, ShipOrder request) {
    Order order = orders.lock(id, request.orderNumber());
    Optional<Shipment> earlier =
        shipments.findByOrderIdAndReference(order.id(), request.reference());
    if (earlier.isPresent()) {
      if (!order.isErased()) {
        earlier.get().requireSameAs(request);
      }
      return new Recorded<>(earlier.get().toEvent(order), false);
    }
    OrderShipped event = order.ship(request, clock);
    shipments.save(new Shipment(event));
    events.publish(event);
    return new Recorded<>(event, true);
  }
}
