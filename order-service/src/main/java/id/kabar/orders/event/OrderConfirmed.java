package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An order was placed that the customer pays later. */
public record OrderConfirmed(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant orderedAt)
    implements OrderEvent {}
