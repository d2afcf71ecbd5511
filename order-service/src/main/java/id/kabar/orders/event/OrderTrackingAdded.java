package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.UUID;

/** A shipment that could not be tracked has got tracking details. */
public record OrderTrackingAdded(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position,
    @JsonUnwrapped Parcel parcel)
    implements ParcelEvent {}
