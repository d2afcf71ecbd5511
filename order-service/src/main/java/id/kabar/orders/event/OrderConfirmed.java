package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.UUID;

/** An order was placed that the customer pays later. */
public record OrderConfirmed(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position)
    implements OrderEvent {}
