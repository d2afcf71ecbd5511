package id.kabar.orders.order.request;

import id.kabar.orders.api.Cosmetic;
import id.kabar.orders.api.CrossChecked;
import id.kabar.orders.api.Fields;
import id.kabar.orders.api.FolderName;
import id.kabar.orders.api.PlainText;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.order.NewRefund;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.receipt.Details;
import id.kabar.orders.values.receipt.Item;
import id.kabar.orders.values.receipt.Receipt;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The body of a refund request. */
public record RefundOrder(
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
    @Schema(description = "Shown to the customer", example = "Damaged in transit")
        @Cosmetic(max = 500, form = Cosmetic.Form.LINES)
        @Nullable String reason,
    @Schema(description = "When it was refunded; now if omitted") @Nullable Instant refundedAt,
    @Schema(type = "string", description = "Must be the order's address, or one that was corrected")
        @Nullable EmailAddress customerEmail,
    @Size(max = Receipt.MAX_ITEMS) @Nullable List<@Valid Item> items,
    @Schema(description = "Free-form JSON for templates, at most 32 KiB and 10 levels") @Cosmetic
        @Nullable JsonNode data,
    @Schema(type = "string", description = PlaceOrder.SAME_BRAND, maxLength = 64)
        @Nullable FolderName brand,
    @Nullable NewAttachments attachments)
    implements CrossChecked {

  NewRefund toNewRefund(Origin origin) {
    return new NewRefund(
        reference,
        amount,
        reason,
        origin.timeOf(refundedAt),
        Details.of(items, data, new Fields()));
  }

  @Override
  public void crossCheck(Fields fields) {
    if (fields.areValid("items")) {
      Details.of(items, data, fields);
    }
  }
}
