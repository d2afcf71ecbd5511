package id.kabar.orders.order.history;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.event.OrderShipped;
import id.kabar.orders.event.Parcel;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.PastEvents;
import jakarta.persistence.Entity;
import java.util.Optional;
import org.hibernate.annotations.Immutable;

/** A recorded shipment. */
@Entity
@Immutable
class Shipment extends ParcelReport {

  private boolean trackingRemoved; // by an erasure or an expiry

  protected Shipment() {}

  Shipment(OrderShipped event) {
    super(event);
  }

  /**
   * Returns this parcel with the tracking fields of a later request, if that adds the first number
   * or URL.
   */
  Optional<Parcel> withTrackingOf(Parcel later) {
    Parcel own = parcel();
    if (own.isTrackable() || trackingRemoved || !later.isTrackable()) {
      return Optional.empty();
    }
    if (own.carrier() != null) {
      requireSameReference(compare("carrier", later.carrier(), own.carrier()).stream().toList());
    }
    return Optional.of(
        new Parcel(
            reference,
            own.carrier() == null ? later.carrier() : own.carrier(),
            later.trackingNumber(),
            later.trackingUrl(),
            requireNonNullElse(own.shippedAt(), createdAt),
            own.details() == null ? later.details() : own.details()));
  }

  @Override
  OrderShipped toEvent(Order order) {
    return new OrderShipped(
        eventId,
        PastEvents.of(order).snapshotAt(createdAt),
        createdAt,
        positionIn(order),
        parcel());
  }
}
