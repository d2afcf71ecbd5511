package id.kabar.orders.order.web;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.InvalidField;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.values.receipt.Details;
import id.kabar.orders.values.receipt.Item;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A refund as the API returns it. */
record RefundView(
    UUID orderId,
    UUID eventId,
    String reference,
    long amount,
    String currency,
    @Schema(description = "The order's refunds up to and including this one") long refundedAmount,
    @Nullable String reason,
    Instant createdAt,
    Instant refundedAt,
    @Nullable List<Item> items,
    @Nullable JsonNode data,
    @Schema(description = "The fields of the request that were repaired or dropped; absent if none")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable List<InvalidField> warnings) {

  static RefundView of(OrderRefunded event, @Nullable List<InvalidField> warnings) {
    Details details = requireNonNullElse(event.details(), Details.NONE);
    return new RefundView(
        event.order().orderId(),
        event.eventId(),
        event.reference(),
        event.amount(),
        event.order().currency(),
        event.refundedAmount(),
        event.reason(),
        event.occurredAt(),
        requireNonNullElse(event.refundedAt(), event.occurredAt()),
        details.items(),
        details.data(),
        warnings);
  }
}
