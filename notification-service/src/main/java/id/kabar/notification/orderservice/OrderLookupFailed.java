package id.kabar.notification.orderservice;

/** order-service did not return the requested data. */
public final class OrderLookupFailed extends RuntimeException {

  private final boolean permanent;

  public OrderLookupFailed(String message, boolean permanent) {
    super(message);
    this.permanent = permanent;
  }

  /** Whether order-service lacks what was requested, so that a retry would fail too. */
  public boolean isPermanent() {
    return permanent;
  }
}
