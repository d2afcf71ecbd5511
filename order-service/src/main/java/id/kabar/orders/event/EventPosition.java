package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The place of an event among its order's events, which lets a consumer keep their order across
 * topics. The id of a payment is unknown if version 0.1.0 recorded it.
 *
 * @param sequence from 1; the first event has no previous one
 * @param paymentEventId set after a payment that has an event
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EventPosition(
    int sequence,
    @Nullable UUID paymentEventId,
    @Nullable UUID previousEventId,
    @Nullable Instant previousEventAt) {

  public static final EventPosition FIRST = new EventPosition(1, null, null, null);
}
