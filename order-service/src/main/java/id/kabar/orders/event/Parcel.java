package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.values.receipt.Details;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the shop has reported about one shipment.
 *
 * @param shippedAt null if it was shipped when it was reported
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Parcel(
    String reference,
    @Nullable String carrier,
    @Nullable String trackingNumber,
    @Nullable String trackingUrl,
    @Nullable Instant shippedAt,
    @Nullable Details details) {

  @JsonIgnore
  public boolean isTrackable() {
    return trackingNumber != null || trackingUrl != null;
  }

  public Parcel withoutPersonalFields() {
    return new Parcel(reference, null, null, null, shippedAt, null);
  }

  @Override
  public String toString() {
    return "(a parcel)";
  }
}
