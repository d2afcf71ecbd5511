package id.kabar.orders.operations.search;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An order, or a requested email if it has a kind and a key. */
@Schema(name = "SearchMatch")
record Match(
    UUID id,
    @Schema(description = "Of an email") @Nullable UUID eventId,
    @Schema(description = "Of an email that has an order") @Nullable UUID orderId,
    @Nullable String orderNumber,
    @Nullable String kind,
    @Nullable String key,
    @Nullable String reference,
    @Schema(description = "The current address; null if it was erased") @Nullable String recipient,
    Instant createdAt,
    Field matchedBy,
    @Schema(description = "False if only the beginning matches") boolean exact) {

  /** In the order of the results. */
  enum Field {
    ID,
    ORDER_NUMBER,
    ADDRESS,
    REFERENCE,
    KEY,
    TRACKING_NUMBER
  }
}
