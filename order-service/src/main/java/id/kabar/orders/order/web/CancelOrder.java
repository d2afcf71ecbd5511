package id.kabar.orders.order.web;

import id.kabar.orders.api.FolderName;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.order.request.PlaceOrder;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The optional body of {@code POST /orders/{id}/cancel}. */
record CancelOrder(
    @Schema(description = PlaceOrder.REVISION) @Nullable Long revision,
    @Schema(description = "When it was cancelled; now if omitted") @Nullable Instant cancelledAt,
    @Schema(type = "string", description = PlaceOrder.SAME_BRAND, maxLength = 64)
        @Nullable FolderName brand,
    @Nullable NewAttachments attachments) {}
