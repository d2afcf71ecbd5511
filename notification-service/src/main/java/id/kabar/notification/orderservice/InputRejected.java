package id.kabar.notification.orderservice;

/**
 * order-service does not accept what an operator has entered. Repeating the request would not help.
 */
public final class InputRejected extends RuntimeException {

  /** What is wrong with the input. */
  public enum Reason {
    INVALID_NEW_ADDRESS,
    INVALID_CUSTOMER_ADDRESS,
    INVALID_ORDER_NUMBER,
    CUSTOMER_ERASED,
    RECIPIENT_ERASED,
    RECIPIENT_EXPIRED
  }

  private final Reason reason;

  public InputRejected(Reason reason) {
    super(reason.name());
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
