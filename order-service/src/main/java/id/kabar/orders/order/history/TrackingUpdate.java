package id.kabar.orders.order.history;

import id.kabar.orders.event.OrderTrackingAdded;
import id.kabar.orders.order.Order;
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
        eventId, order.pastEvents().snapshotAt(createdAt), createdAt, positionIn(order), parcel());
  }
}
