package id.kabar.orders.order.request;

import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.order.Payment;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The optional body of {@code POST /orders/{id}/pay}. */
public record PayOrder(
    @Schema(description = "When the customer paid; now if omitted") @Nullable Instant paidAt,
    @Schema(description = "False records the payment without a receipt") @JsonProperty("notify")
        @Nullable Boolean notifies,
    @Schema(description = PlaceOrder.REVISION) @Nullable Long revision,
    @Nullable NewAttachments attachments) {

  public Payment toPayment() {
    return new Payment(paidAt, Boolean.FALSE.equals(notifies), revision);
  }
}
