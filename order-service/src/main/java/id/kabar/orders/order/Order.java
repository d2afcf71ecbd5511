package id.kabar.orders.order;

import id.kabar.orders.customer.CustomerName;
import id.kabar.orders.customer.EmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An order as it is stored and shown: PENDING until it is paid or cancelled, and neither twice. */
@Schema(name = "OrderView")
record Order(
    UUID id,
    @Schema(type = "string", example = "ani@example.com") EmailAddress customerEmail,
    @Schema(description = "In the currency's minor unit", example = "15000000") long totalAmount,
    @Schema(description = "ISO 4217", example = "IDR") String currency,
    @Schema(description = "BCP 47", example = "id") @Nullable String customerLocale,
    @Schema(type = "string", example = "Ani Wijaya") @Nullable CustomerName customerName,
    OrderStatus status,
    Instant createdAt,
    @Nullable Instant paidAt) {

  static Order of(PlaceOrder request, UUID id, Clock clock) {
    return new Order(
        id,
        request.customerEmail(),
        request.totalAmount(),
        request.currency(),
        request.customerLocale(),
        request.customerName(),
        OrderStatus.PENDING,
        now(clock),
        null);
  }

  /**
   * In the database's own precision, so that an answer reads the same before and after it was
   * stored.
   */
  static Instant now(Clock clock) {
    return clock.instant().truncatedTo(ChronoUnit.MICROS);
  }
}
