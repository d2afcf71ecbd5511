package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.orders.values.receipt.Details;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All or part of a payment was refunded.
 *
 * @param refundedAmount the order's refunds up to and including this one
 * @param revisedAmount the order's total, if a revision has raised it above the payment
 * @param refundedAt set if the shop reported the time
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderRefunded(
    UUID eventId,
    @JsonUnwrapped OrderSnapshot order,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position,
    String reference,
    long amount,
    long refundedAmount,
    @Nullable Long revisedAmount,
    @Nullable String reason,
    @Nullable Instant refundedAt,
    @Nullable Details details)
    implements OrderEvent {}
