package id.kabar.orders.order.history;

import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.Parcel;
import id.kabar.orders.event.ParcelEvent;
import id.kabar.orders.order.NewRefund;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderRejection;
import id.kabar.orders.order.OrderSelector;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.VisibleOrders;
import java.time.Clock;
import java.util.Optional;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.ErrorResponseException;

/**
 * Records refunds and shipments, once per reference. The order's row lock serializes concurrent
 * requests. Transactions work as in {@code OrderPayments}.
 */
@Service
@Transactional(noRollbackFor = {OrderRejection.class, ErrorResponseException.class})
public class OrderFollowUps {

  private final VisibleOrders orders;
  private final FollowUps stored;
  private final OrderEvents events;
  private final Clock clock;

  public OrderFollowUps(VisibleOrders orders, FollowUps stored, OrderEvents events, Clock clock) {
    this.orders = orders;
    this.stored = stored;
    this.events = events;
    this.clock = clock;
  }

  public Recorded<OrderRefunded> refund(
      OrderSelector selector, NewRefund request, Submission report) {
    Order order = orders.lock(selector);
    Optional<Refund> earlier =
        stored.refunds().findByOrderIdAndReference(order.id(), request.reference());
    if (earlier.isPresent()) {
      earlier.get().requireSameAs(request);
      return events.recorded(earlier.get().toEvent(order), false, earlier.get().eventId, report);
    }
    return publish(order, order.refund(request, clock), report);
  }

  public Recorded<? extends ParcelEvent> ship(
      OrderSelector selector, Parcel parcel, Submission report) {
    Order order = orders.lock(selector);
    Shipment shipment =
        stored.shipments().findByOrderIdAndReference(order.id(), parcel.reference()).orElse(null);
    if (shipment == null) {
      return publish(order, order.ship(parcel, clock), report);
    }
    TrackingUpdate update =
        stored.updates().findByOrderIdAndReference(order.id(), parcel.reference()).orElse(null);
    if (update != null) {
      return repeated(order, update, parcel, report);
    }
    Optional<Parcel> tracked =
        order.isErased() ? Optional.empty() : shipment.withTrackingOf(parcel);
    if (tracked.isPresent() && order.isCancelledSince(shipment.createdAt)) {
      return events
          .recorded(shipment.toEvent(order), false, shipment.eventId, report)
          .ignoring(
              "reference",
              "belongs to a cancelled order, so its tracking details were not recorded or sent");
    }
    return tracked.isPresent()
        ? publish(order, order.addTracking(tracked.get(), clock), report)
        : repeated(order, shipment, parcel, report);
  }

  private Recorded<ParcelEvent> repeated(
      Order order, ParcelReport earlier, Parcel parcel, Submission report) {
    earlier.requireSameAs(parcel);
    return events.recorded(earlier.toEvent(order), false, earlier.eventId, report);
  }

  private <E extends OrderEvent> Recorded<E> publish(Order order, E event, Submission report) {
    events.publish(order, event, report);
    return events.recorded(event, true, event.eventId(), report);
  }
}
