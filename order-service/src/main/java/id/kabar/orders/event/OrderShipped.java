package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.UUID;

/** All or part of an order was shipped. */
public record OrderShipped(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position,
    @JsonUnwrapped Parcel parcel)
    implements ParcelEvent {}
