package id.kabar.orders.order;

import id.kabar.orders.api.PlainText;
import id.kabar.orders.receipt.Receipt;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/** The body of a refund request. */
record RefundOrder(
    @Schema(
            description = "Identifies the order when the path has no id",
            example = "INV/2026/0042",
            maxLength = 100)
        @PlainText(max = 100)
        @Nullable String orderNumber,
    @Schema(
            description =
                "The shop's id for this refund, unique within the order; shown in the email",
            example = "RF-1",
            maxLength = 100)
        @NotNull
        @PlainText(max = 100)
        String reference,
    @Schema(description = "In the minor unit of the order's currency", example = "7000000")
        @NotNull
        @Min(1)
        @Max(Receipt.MAX_AMOUNT)
        Long amount,
    @Schema(description = "Shown to the customer", example = "Damaged in transit", maxLength = 500)
        @PlainText(
            max = 500,
            multiline = true,
            message = "must be at most {max} characters, without control characters")
        @Nullable String reason) {}
