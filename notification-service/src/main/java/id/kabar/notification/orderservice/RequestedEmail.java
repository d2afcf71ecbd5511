package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a requested email that this service uses.
 *
 * @param orderId null for a standalone email
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RequestedEmail(
    UUID id,
    UUID eventId,
    String kind,
    String key,
    @Nullable String reference,
    String to,
    @Nullable UUID orderId,
    @Nullable String orderNumber,
    @Nullable String brand,
    Instant createdAt,
    @Nullable Instant dataExpiredAt) {}
