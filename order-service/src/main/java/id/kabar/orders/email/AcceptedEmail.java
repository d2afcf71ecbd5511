package id.kabar.orders.email;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.InvalidField;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.request.Warnings;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The response to {@code POST /emails}. It has no personal data, because it may be stored under an
 * idempotency key.
 */
record AcceptedEmail(
    UUID id,
    UUID eventId,
    String kind,
    String key,
    @Nullable UUID orderId,
    @Nullable String orderNumber,
    Instant createdAt,
    @Schema(description = "Absent if the email does not expire")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Instant expiresAt,
    @Schema(description = "The fields of the request that were repaired or ignored; absent if none")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable List<InvalidField> warnings,
    @JsonIgnore boolean erased)
    implements Warnings.Own {

  static AcceptedEmail of(EmailRequest email, @Nullable Order order, List<InvalidField> warnings) {
    return new AcceptedEmail(
        email.id,
        email.eventId,
        email.kind,
        email.key,
        email.orderId,
        order == null ? null : order.orderNumber(),
        email.createdAt,
        email.expiresAt,
        warnings.isEmpty() ? null : warnings,
        email.isErased(order));
  }
}
