package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A payment, refund or shipment that order-service has rejected.
 *
 * @param kind payment, refund, shipment, or confirmation for an order that is paid later; from the
 *     shop's outbox also order, correction or unknown
 * @param detail why its latest attempt was rejected
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RejectedReport(
    long id,
    String kind,
    @Nullable UUID orderId,
    @Nullable String orderNumber,
    @Nullable String reference,
    int attempts,
    Instant firstAt,
    Instant lastAt,
    int status,
    String detail) {}
