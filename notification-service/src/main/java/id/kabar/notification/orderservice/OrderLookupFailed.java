package id.kabar.notification.orderservice;

/** order-service did not return the requested data. */
public sealed class OrderLookupFailed extends RuntimeException {

  /** order-service responds, and the rest of its corrected and erased orders is being read. */
  public static final class MorePages extends OrderLookupFailed {
    public MorePages() {
      super("emails wait for the list of corrected and erased orders, which is being read", false);
    }
  }

  private final boolean permanent;

  public OrderLookupFailed(String message, boolean permanent) {
    super(message);
    this.permanent = permanent;
  }

  /** A temporary failure. */
  OrderLookupFailed(OrderServiceException cause) {
    super(cause.getMessage(), cause);
    this.permanent = false;
  }

  /** Whether order-service lacks what was requested, so that a retry would fail too. */
  public boolean isPermanent() {
    return permanent;
  }
}
