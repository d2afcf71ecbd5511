package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The place of a refund or shipment among its order's events, which lets a consumer keep their
 * order across topics. The id of a payment is unknown if version 0.1.0 recorded it.
 *
 * @param sequence starts at 2, after the payment
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EventPosition(
    int sequence,
    @Nullable UUID paymentEventId,
    @Nullable UUID previousEventId,
    Instant previousEventAt) {}
