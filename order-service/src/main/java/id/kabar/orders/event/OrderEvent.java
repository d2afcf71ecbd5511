package id.kabar.orders.event;

import java.util.UUID;

/** Something that happened to an order. */
public sealed interface OrderEvent extends Event
    permits OrderConfirmed,
        OrderPaid,
        OrderRefunded,
        ParcelEvent,
        OrderCancelled,
        PaidOrderCancelled {

  OrderSnapshot order();

  @Override
  default Addressee addressee() {
    return order();
  }

  @Override
  default UUID aggregateId() {
    return order().orderId();
  }
}
