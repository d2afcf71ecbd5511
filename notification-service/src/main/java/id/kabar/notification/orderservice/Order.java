package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The fields of an order that this service uses. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Order(
    UUID id,
    String customerEmail,
    long totalAmount,
    String currency,
    String status,
    Instant createdAt,
    @Nullable Instant paidAt,
    @Nullable String orderNumber,
    @Nullable String brand,
    @Nullable Instant dataExpiredAt) {}
