package id.kabar.orders.order.history;

import id.kabar.orders.event.EmailRequested;
import id.kabar.orders.event.Event;

/**
 * A new event's email has no address, because its order's data has expired. The change that caused
 * the event is rolled back, so an Idempotency-Key can be used again after a correction.
 */
public final class CustomerDataExpired extends RuntimeException {

  CustomerDataExpired(Event event) {
    super(
        "The customer's data of order "
            + event.aggregateId()
            + " has expired, so nothing was recorded or sent. Correct the order's address, even to the same one, with POST /corrections or `kabar order ID --correct-address`, and then retry this report."
            + (event instanceof EmailRequested ? " Or omit orderNumber, and give `to`." : ""));
  }
}
