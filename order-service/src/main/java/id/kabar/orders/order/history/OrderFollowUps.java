package id.kabar.orders.order.history;

import id.kabar.orders.attachment.NewAttachments;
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
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.ErrorResponseException;

/**
 * Records refunds and shipments, once per reference. The order's row lock serializes concurrent
 * requests. Transactions work as in {@link OrderPayments}.
 */
@Service
@Transactional(noRollbackFor = {OrderRejection.class, ErrorResponseException.class})
public class OrderFollowUps {

  private final VisibleOrders orders;
  private final Refunds refunds;
  private final Shipments shipments;
  private final TrackingUpdates updates;
  private final OrderEvents events;
  private final Clock clock;

  public OrderFollowUps(
      VisibleOrders orders,
      Refunds refunds,
      Shipments shipments,
      TrackingUpdates updates,
      OrderEvents events,
      Clock clock) {
    this.orders = orders;
    this.refunds = refunds;
    this.shipments = shipments;
    this.updates = updates;
    this.events = events;
    this.clock = clock;
  }

  public Recorded<OrderRefunded> refund(
      OrderSelector selector, NewRefund request, @Nullable NewAttachments files) {
    Order order = orders.lock(selector);
    Optional<Refund> earlier = refunds.findByOrderIdAndReference(order.id(), request.reference());
    if (earlier.isPresent()) {
      earlier.get().requireSameAs(request);
      return events.recorded(earlier.get().toEvent(order), false, earlier.get().eventId, files);
    }
    return publish(order, order.refund(request, clock), files);
  }

  public Recorded<? extends ParcelEvent> ship(
      OrderSelector selector, Parcel parcel, @Nullable NewAttachments files) {
    Order order = orders.lock(selector);
    Shipment shipment =
        shipments.findByOrderIdAndReference(order.id(), parcel.reference()).orElse(null);
    if (shipment == null) {
      return publish(order, order.ship(parcel, clock), files);
    }
    TrackingUpdate update =
        updates.findByOrderIdAndReference(order.id(), parcel.reference()).orElse(null);
    if (update != null) {
      return repeated(order, update, parcel, files);
    }
    Optional<Parcel> tracked =
        order.isErased() ? Optional.empty() : shipment.withTrackingOf(parcel);
    if (tracked.isPresent() && order.isCancelledSince(shipment.createdAt)) {
      return events
          .recorded(shipment.toEvent(order), false, shipment.eventId, files)
          .ignoring(
              "reference",
              "belongs to a cancelled order, so its tracking details were not recorded or sent");
    }
    return tracked.isPresent()
        ? publish(order, order.addTracking(tracked.get(), clock), files)
        : repeated(order, shipment, parcel, files);
  }

  private Recorded<ParcelEvent> repeated(
      Order order, ParcelReport earlier, Parcel parcel, @Nullable NewAttachments files) {
    if (!order.isErased()) {
      earlier.requireSameAs(parcel);
    }
    return events.recorded(earlier.toEvent(order), false, earlier.eventId, files);
  }

  private <E extends OrderEvent> Recorded<E> publish(
      Order order, E event, @Nullable NewAttachments files) {
    events.publish(order, event, files);
    return events.recorded(event, true, event.eventId(), files);
  }
}
