package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a requested email that this service uses.
 *
 * @param to null if the email goes to the customer of its order
 * @param orderId null for a standalone email
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RequestedEmail(
    UUID id,
    UUID eventId,
    String kind,
    String key,
    @Nullable String to,
    @Nullable UUID orderId,
    @Nullable String orderNumber,
    Instant createdAt) {

  /** The id that its history is stored under. */
  public UUID aggregateId() {
    return Objects.requireNonNullElse(orderId, id);
  }
}
