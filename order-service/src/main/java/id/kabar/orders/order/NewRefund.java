package id.kabar.orders.order;

import id.kabar.orders.values.receipt.Details;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A valid refund as the shop reports it.
 *
 * @param reference the shop's id for it, unique within the order
 * @param amount in the minor unit of the order's currency
 * @param refundedAt null for now
 */
public record NewRefund(
    String reference,
    long amount,
    @Nullable String reason,
    @Nullable Instant refundedAt,
    @Nullable Details details) {}
