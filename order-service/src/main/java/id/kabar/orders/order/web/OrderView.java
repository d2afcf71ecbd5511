package id.kabar.orders.order.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.InvalidField;
import id.kabar.orders.event.OrderSnapshot;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderStatus;
import id.kabar.orders.values.customer.CustomerName;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.receipt.Adjustment;
import id.kabar.orders.values.receipt.Item;
import id.kabar.orders.values.receipt.Receipt;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** An order as the API returns it. */
record OrderView(
    UUID id,
    @Schema(type = "string", example = "ani@example.com") EmailAddress customerEmail,
    @Schema(description = "In the currency's minor unit", example = "15000000") long totalAmount,
    @Schema(description = "ISO 4217", example = "IDR") String currency,
    @Schema(description = "BCP 47", example = "id") @Nullable String customerLocale,
    @Schema(type = "string", example = "Ani Wijaya") @Nullable CustomerName customerName,
    OrderStatus status,
    Instant createdAt,
    @Nullable Instant paidAt,
    @Nullable String orderNumber,
    @Schema(description = "Null for the default brand") @Nullable String brand,
    @Nullable List<Item> items,
    @Nullable Long shippingAmount,
    @Nullable Long taxAmount,
    @Nullable Boolean taxIncluded,
    @Nullable Long discountAmount,
    @Schema(description = "The sum of all refunds") long refundedAmount,
    @Nullable JsonNode data,
    @Nullable List<Adjustment> adjustments,
    @Schema(description = "The total minus all other parts") @Nullable Long roundingAmount,
    boolean payLater,
    @Schema(description = "The highest that the shop has reported") @Nullable Long revision,
    @Schema(description = "Also set for a PAID order that was cancelled")
        @Nullable Instant cancelledAt,
    @Schema(description = "Set from the expiry of the personal data until a correction")
        @Nullable Instant dataExpiredAt,
    @Schema(description = "The fields of the request that were repaired or dropped; absent if none")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable List<InvalidField> warnings) {

  static OrderView of(Order order) {
    return of(order, null);
  }

  static OrderView of(Order order, @Nullable List<InvalidField> warnings) {
    OrderSnapshot details = order.snapshot();
    Receipt receipt = details.receipt();
    return new OrderView(
        order.id(),
        order.customerEmail(),
        details.totalAmount(),
        details.currency(),
        details.customerLocale(),
        details.customerName(),
        order.status(),
        order.createdAt(),
        details.paidAt(),
        order.orderNumber(),
        order.brand(),
        receipt.items(),
        receipt.shippingAmount(),
        receipt.taxAmount(),
        receipt.taxIncluded(),
        receipt.discountAmount(),
        order.refundedAmount(),
        receipt.data(),
        receipt.adjustments(),
        receipt.roundingAmount(),
        order.isPaidLater(),
        order.changes().revision(),
        order.changes().cancelledAt(),
        details.dataExpiredAt(),
        warnings);
  }
}
