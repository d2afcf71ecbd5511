package id.kabar.orders.event;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An order was paid. An ordinary payment is recorded when it is made and is its order's first
 * event, so its payload omits the last two components.
 *
 * @param recordedAt set if the shop reported another time as {@code paidAt}
 * @param laterPosition set if other events precede it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderPaid(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    @JsonProperty("occurredAt") @Nullable Instant recordedAt,
    @JsonUnwrapped @Nullable EventPosition laterPosition)
    implements OrderEvent {

  public static final String TYPE = "OrderPaid";

  public OrderPaid {
    recordedAt = Objects.equals(recordedAt, order.paidAt()) ? null : recordedAt;
    laterPosition = EventPosition.FIRST.equals(laterPosition) ? null : laterPosition;
  }

  @Override
  public Instant occurredAt() {
    return recordedAt == null ? requireNonNull(order.paidAt()) : recordedAt;
  }

  @Override
  public EventPosition position() {
    return requireNonNullElse(laterPosition, EventPosition.FIRST);
  }
}
