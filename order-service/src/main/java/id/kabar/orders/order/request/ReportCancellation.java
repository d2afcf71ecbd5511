package id.kabar.orders.order.request;

import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.orders.api.FolderName;
import id.kabar.orders.api.PlainText;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.values.customer.EmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /cancellations}. */
public record ReportCancellation(
    @Schema(example = "INV/2026/0042", maxLength = 100) @NotNull @PlainText(max = 100)
        String orderNumber,
    @Schema(description = PlaceOrder.REVISION) @Nullable Long revision,
    @Schema(description = "When it was cancelled; now if omitted") @Nullable Instant cancelledAt,
    @Schema(description = "False records the cancellation without its email")
        @JsonProperty("notify")
        @Nullable Boolean notifies,
    @Schema(type = "string", description = "Must be the order's address, or one that was corrected")
        @Nullable EmailAddress customerEmail,
    @Schema(type = "string", description = PlaceOrder.SAME_BRAND, maxLength = 64)
        @Nullable FolderName brand,
    @Nullable NewAttachments attachments) {}
