package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** All or part of a paid order was shipped. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderShipped(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position,
    String reference,
    @Nullable String carrier,
    @Nullable String trackingNumber,
    @Nullable String trackingUrl)
    implements OrderEvent {}
