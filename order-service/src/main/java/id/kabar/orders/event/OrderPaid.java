package id.kabar.orders.event;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.UUID;

/** An order was paid. */
public record OrderPaid(UUID eventId, @JsonUnwrapped OrderSnapshot order) implements OrderEvent {

  public static final String TYPE = "OrderPaid";

  @Override
  public Instant occurredAt() {
    return requireNonNull(order.paidAt());
  }
}
