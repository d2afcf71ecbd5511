package id.kabar.orders.order;

import java.util.UUID;

/** The order cannot be refunded or shipped, because it is not paid. */
public final class OrderNotPaid extends OrderRejection {

  private final OrderStatus status;

  OrderNotPaid(UUID id, OrderStatus status, String allowed) {
    super("Order %s is %s; %s.".formatted(id, status, allowed));
    this.status = status;
  }

  @Override
  public boolean isEarly() {
    return status == OrderStatus.PENDING;
  }
}
