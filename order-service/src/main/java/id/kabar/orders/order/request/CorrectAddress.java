package id.kabar.orders.order.request;

import id.kabar.orders.api.Cosmetic;
import id.kabar.orders.api.CrossChecked;
import id.kabar.orders.api.Fields;
import id.kabar.orders.api.PlainText;
import id.kabar.orders.order.correction.NewCorrection;
import id.kabar.orders.values.customer.EmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/** The body of a request to correct an order's address. */
public record CorrectAddress(
    @Schema(
            description = "Identifies the order when the path has no id",
            example = "INV/2026/0042",
            maxLength = 100)
        @PlainText(max = 100)
        @Nullable String orderNumber,
    @Schema(
            type = "string",
            description = "The right address",
            example = "ani@example.com",
            maxLength = 254)
        @NotNull
        EmailAddress customerEmail,
    @Schema(description = "For the order's history") @Cosmetic(max = 500) @Nullable String reason,
    @Schema(description = "The person on whose behalf the caller acts, for the order's history")
        @Cosmetic(max = 100)
        @Nullable String requestedBy)
    implements CrossChecked {

  public NewCorrection toNewCorrection(@Nullable String caller) {
    return new NewCorrection(customerEmail, caller, requestedBy, reason);
  }

  @Override
  public void crossCheck(Fields fields) {
    fields.read("customerEmail", customerEmail, EmailAddress::asRecipient);
  }
}
