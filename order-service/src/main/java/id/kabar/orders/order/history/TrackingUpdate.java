package id.kabar.orders.order.history;

import id.kabar.orders.event.OrderTrackingAdded;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.PastEvents;
import jakarta.persistence.Entity;
import org.hibernate.annotations.Immutable;

/** The one update of a shipment that was recorded without tracking details. */
@Entity
@Immutable
class TrackingUpdate extends ParcelReport {

  protected TrackingUpdate() {}

  TrackingUpdate(OrderTrackingAdded event) {
    super(event);
  }

  @Override
  OrderTrackingAdded toEvent(Order order) {
    return new OrderTrackingAdded(
        eventId,
        PastEvents.of(order).snapshotAt(createdAt),
        createdAt,
        positionIn(order),
        parcel());
  }
}
