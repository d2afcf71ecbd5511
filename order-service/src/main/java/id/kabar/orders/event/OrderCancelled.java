package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A pending order was cancelled. */
public record OrderCancelled(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant cancelledAt)
    implements OrderEvent {}
