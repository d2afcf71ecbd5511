package id.kabar.orders.order.history;

import static org.mockito.Mockito.mock;

import id.kabar.orders.order.VisibleOrders;
import java.time.Clock;

/** The use cases of orders that have no stored refund or shipment. */
public final class GivenHistory {

  private GivenHistory() {}

  public static OrderFollowUps followUps(VisibleOrders orders, OrderEvents events, Clock clock) {
    return new OrderFollowUps(
        orders, new FollowUps(mock(), mock(), mock(), mock(), mock()), events, clock);
  }
}
