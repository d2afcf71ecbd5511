package id.kabar.orders.order;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.event.OrderShipped;
import id.kabar.orders.event.Parcel;
import jakarta.persistence.Entity;
import java.util.Optional;
import org.hibernate.annotations.Immutable;

/** A recorded shipment. */
@Entity
@Immutable
class Shipment extends ParcelReport {

  protected Shipment() {}

  Shipment(OrderShipped event) {
    super(event);
  }

  /**
   * Returns this parcel with the tracking fields that a later request adds, if it had neither a
   * tracking number nor a URL. A carrier that it had cannot change.
   */
  Optional<Parcel> withTrackingOf(Parcel later) {
    Parcel own = parcel();
    boolean trackable = own.trackingNumber() != null || own.trackingUrl() != null;
    boolean addsCarrier = own.carrier() == null && later.carrier() != null;
    if (trackable
        || !(addsCarrier || later.trackingNumber() != null || later.trackingUrl() != null)) {
      return Optional.empty();
    }
    if (!addsCarrier) {
      requireSameReference(compare("carrier", later.carrier(), own.carrier()).stream().toList());
    }
    return Optional.of(
        new Parcel(
            reference,
            addsCarrier ? later.carrier() : own.carrier(),
            later.trackingNumber(),
            later.trackingUrl(),
            requireNonNullElse(own.shippedAt(), createdAt),
            own.details() == null ? later.details() : own.details()));
  }

  @Override
  OrderShipped toEvent(Order order) {
    return new OrderShipped(
        eventId, order.snapshotAt(createdAt), createdAt, positionIn(order), parcel());
  }
}
