package id.kabar.orders.order.history;

import id.kabar.orders.event.Event;
import id.kabar.orders.order.Order;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A feature that stores events of its own in the sequences of orders. */
public interface OrderEventSource {

  /** Rebuilds the feature's events of this order, in any sequence and without their details. */
  List<? extends Event> eventsWithoutDetails(Order order);

  /** Rebuilds one complete event of this order. */
  Optional<Event> eventOf(Order order, UUID eventId);
}
