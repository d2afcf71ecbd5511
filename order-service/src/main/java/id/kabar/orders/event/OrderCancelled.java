package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.UUID;

/** A pending order was cancelled. */
public record OrderCancelled(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position)
    implements OrderEvent {}
