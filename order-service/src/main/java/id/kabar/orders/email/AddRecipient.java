package id.kabar.orders.email;

import id.kabar.orders.api.CrossChecked;
import id.kabar.orders.api.Fields;
import id.kabar.orders.values.customer.EmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;

/** The body of {@code POST /emails/{id}/recipients}. */
record AddRecipient(
    @Schema(type = "string", example = "ani@example.com", maxLength = 254) @NotNull EmailAddress to)
    implements CrossChecked {

  @Override
  public void crossCheck(Fields fields) {
    fields.read("to", to, EmailAddress::asRecipient);
  }
}
