package id.kabar.orders.order.history;

import id.kabar.orders.event.Parcel;
import id.kabar.orders.event.ParcelEvent;
import id.kabar.orders.order.Mismatch;
import id.kabar.orders.order.Order;
import id.kabar.orders.values.receipt.Details;
import jakarta.persistence.Convert;
import jakarta.persistence.MappedSuperclass;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;

/** The stored form of an event about a parcel. */
@MappedSuperclass
abstract class ParcelReport extends FollowUp {

  private @Nullable String carrier;
  private @Nullable String trackingNumber;
  private @Nullable String trackingUrl;
  private @Nullable Instant shippedAt;

  @Convert(converter = Details.Column.class)
  @ColumnTransformer(write = "cast(? as json)")
  private @Nullable Details details;

  protected ParcelReport() {}

  ParcelReport(ParcelEvent event) {
    super(event, event.parcel().reference());
    this.carrier = event.parcel().carrier();
    this.trackingNumber = event.parcel().trackingNumber();
    this.trackingUrl = event.parcel().trackingUrl();
    this.shippedAt = event.parcel().shippedAt();
    this.details = event.parcel().details();
  }

  @Override
  abstract ParcelEvent toEvent(Order order);

  Parcel parcel() {
    return new Parcel(reference, carrier, trackingNumber, trackingUrl, shippedAt, details);
  }

  /**
   * A repeated request may omit tracking fields. It may not change or add any, unless none is
   * stored: they may have been removed, and a carrier alone is not worth the parcel's one update.
   */
  void requireSameAs(Parcel repeated) {
    if (carrier == null && !parcel().isTrackable()) {
      return;
    }
    requireSameReference(
        Stream.of(
                compare("carrier", repeated.carrier(), carrier),
                compare("trackingNumber", repeated.trackingNumber(), trackingNumber),
                compare("trackingUrl", repeated.trackingUrl(), trackingUrl))
            .flatMap(Optional::stream)
            .toList());
  }

  static Optional<Mismatch.Difference> compare(
      String field, @Nullable String given, @Nullable String recorded) {
    return given == null || given.equals(recorded)
        ? Optional.empty()
        : Optional.of(new Mismatch.Difference(field, "differs from the recorded shipment's"));
  }
}
