package id.kabar.orders.order;

import java.util.UUID;

/** No order has the id or the number, or the caller may not see it. */
public final class OrderNotFound extends OrderRejection {

  OrderNotFound(UUID id) {
    super("There is no order " + id + ".");
  }

  OrderNotFound() {
    super(
        "No order has this orderNumber. Report its payment first, with POST /payments; add \"notify\": false if the customer already has a receipt. Report an unpaid order with POST /orders. To only label a message, use reference instead.");
  }

  @Override
  public boolean isEarly() {
    return true;
  }
}
