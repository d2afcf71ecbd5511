package id.kabar.orders.intake.rejection;

import id.kabar.orders.api.InvalidField;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A report that was rejected, with the problem of its latest attempt. It has no personal data.
 *
 * @param kind payment, refund, shipment, email, or confirmation for an order with payLater; unknown
 *     for an unknown path or type of row; from the shop's outbox also order or correction
 * @param orderId set if the request's path had one
 * @param reference of a refund or shipment; KIND/KEY of an email
 * @param emailReference the reference in the request of an email
 * @param wrongRecipient whether it is an email whose recipient is its only error
 */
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
    String type,
    String detail,
    List<InvalidField> errors,
    boolean wrongRecipient) {}
