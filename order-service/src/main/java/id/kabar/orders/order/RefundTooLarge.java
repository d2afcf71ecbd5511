package id.kabar.orders.order;

/** The order's refunds would exceed its payment. */
public final class RefundTooLarge extends OrderRejection {

  public final long refundable;

  RefundTooLarge(long amount, long refundable, long paid) {
    super(
        "amount is %s, but only %s of the %s paid can still be refunded."
            .formatted(amount, refundable, paid));
    this.refundable = refundable;
  }
}
