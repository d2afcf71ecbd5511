package id.kabar.orders.order;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The order cannot be paid or cancelled any more. */
public final class OrderNotPending extends OrderRejection {

  /** Whether an earlier request, perhaps one whose response was lost, had the wanted effect. */
  public final boolean repeated;

  public final @Nullable Instant paidAt;

  OrderNotPending(UUID id, OrderStatus status, OrderStatus wanted, @Nullable Instant paidAt) {
    super(describe(id, status, wanted, paidAt));
    this.repeated = status == wanted;
    this.paidAt = paidAt;
  }

  private static String describe(
      UUID id, OrderStatus status, OrderStatus wanted, @Nullable Instant paidAt) {
    if (status != wanted) {
      return "Order %s is %s; only a PENDING order can be paid or cancelled. %s"
          .formatted(
              id,
              status,
              wanted == OrderStatus.PAID
                  ? "To record a payment that arrived after the cancellation, add a revision."
                  : "To cancel a paid order, use POST /cancellations.");
    }
    return paidAt == null
        ? "Order %s is CANCELLED. This request changed nothing.".formatted(id)
        : "Order %s has been PAID since %s. This request changed nothing.".formatted(id, paidAt);
  }
}
