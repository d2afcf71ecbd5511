package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A payment, refund or shipment that order-service has rejected.
 *
 * @param kind payment, refund, shipment, or confirmation for an order that is paid later; from the
 *     shop's outbox also order, correction or unknown
 * @param type that of the problem which its latest attempt got
 * @param detail why its latest attempt was rejected
 * @param wrongRecipient whether it is an email whose recipient is its only error
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RejectedReport(
    long id,
    String kind,
    @Nullable UUID orderId,
    @Nullable String orderNumber,
    @Nullable String reference,
    @Nullable String emailReference,
    int attempts,
    Instant firstAt,
    Instant lastAt,
    int status,
    @Nullable String type,
    String detail,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Fault> errors,
    boolean wrongRecipient) {

  /** A field that is missing, invalid or in conflict. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Fault(String field) {}
}
