package id.kabar.orders.order;

/** The order cannot be refunded or shipped, because it is not paid. */
public final class OrderNotPaid extends OrderRejection {

  private final boolean mayBePaid;

  OrderNotPaid(Order order, String allowed) {
    super("Order %s is %s; %s.".formatted(order.id(), order.status(), allowed));
    // A late payment with a revision reopens a cancelled order.
    this.mayBePaid = order.status() == OrderStatus.PENDING || order.changes().revision() != null;
  }

  @Override
  public boolean isEarly() {
    return mayBePaid;
  }
}
