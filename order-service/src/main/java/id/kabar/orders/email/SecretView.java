package id.kabar.orders.email;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.receipt.Details;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The fields that the event of a secret email omits. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SecretView(
    @Schema(type = "string", example = "ani@example.com") EmailAddress customerEmail,
    @Schema(description = "Absent once the email has expired or was erased")
        @Nullable Details details) {}
