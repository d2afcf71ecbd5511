package id.kabar.orders.order;

import java.util.UUID;

/** The order cannot be refunded or shipped, because it is not paid. */
public final class OrderNotPaid extends OrderRejection {

  private final boolean mayBePaid;

  OrderNotPaid(UUID id, OrderStatus status, boolean mayBePaid, String allowed) {
    super("Order %s is %s; %s.".formatted(id, status, allowed));
    this.mayBePaid = mayBePaid;
  }

  @Override
  public boolean isEarly() {
    return mayBePaid;
  }
}
