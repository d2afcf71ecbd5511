package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A paid order was cancelled. Its payment stays, and can be refunded.
 *
 * @param refundableAmount at that time; null if version 0.4.0 recorded the cancellation
 */
public record PaidOrderCancelled(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant cancelledAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long refundableAmount)
    implements OrderEvent {}
