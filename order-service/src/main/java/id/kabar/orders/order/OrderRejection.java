package id.kabar.orders.order;

/**
 * A request that the state of an order does not allow. It is thrown before any change. Its message
 * has no personal data, because it may be stored under an idempotency key.
 */
public abstract sealed class OrderRejection extends RuntimeException
    permits OrderNotFound,
        OrderNotPending,
        OrderNotPaid,
        RefundTooLarge,
        CustomerErased,
        AddressReplaced,
        Mismatch,
        WrongOrderNumber {

  OrderRejection(String message) {
    super(message);
  }

  /** Whether the request may succeed once its order or payment has been reported. */
  public boolean isEarly() {
    return false;
  }
}
