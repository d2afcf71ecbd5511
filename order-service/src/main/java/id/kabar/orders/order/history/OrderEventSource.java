package id.kabar.orders.order.history;

import id.kabar.orders.event.Event;
import id.kabar.orders.order.Order;
import java.util.List;

/** A feature that stores events of its own in the sequences of orders. */
public interface OrderEventSource {

  /** Rebuilds the feature's events of this order, in any sequence. */
  List<? extends Event> eventsOf(Order order);
}
