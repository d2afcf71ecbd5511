package id.kabar.orders.order;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.event.OrderShipped;
import jakarta.persistence.Entity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;

/** A recorded shipment. */
@Entity
@Immutable
class Shipment extends FollowUp {

  private @Nullable String carrier;
  private @Nullable String trackingNumber;
  private @Nullable String trackingUrl;

  protected Shipment() {}

  Shipment(OrderShipped event) {
    super(event, event.position(), event.reference());
    this.carrier = event.carrier();
    this.trackingNumber = event.trackingNumber();
    this.trackingUrl = event.trackingUrl();
  }

  /**
   * A repeated request may omit fields. It may not change or add any, because no second email would
   * show them.
   */
  void requireSameAs(ShipOrder request) {
    List<InvalidField> differences =
        Stream.of(
                compare("carrier", request.carrier(), carrier),
                compare("trackingNumber", request.trackingNumber(), trackingNumber),
                compare("trackingUrl", request.trackingUrl(), trackingUrl))
            .flatMap(Optional::stream)
            .toList();
    if (!differences.isEmpty()) {
      throw Conflicts.referenceReused(differences);
    }
  }

  private static Optional<InvalidField> compare(
      String field, @Nullable String given, @Nullable String recorded) {
    return given == null || given.equals(recorded)
        ? Optional.empty()
        : Optional.of(new InvalidField(field, "differs from the recorded shipment's"));
  }

  @Override
  OrderShipped toEvent(Order order) {
    return new OrderShipped(
        eventId,
        order.snapshot(),
        createdAt,
        positionIn(order),
        reference,
        carrier,
        trackingNumber,
        trackingUrl);
  }
}
