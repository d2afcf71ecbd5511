package id.kabar.orders.order;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.event.OrderCancelled;
import java.time.Clock;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.ErrorResponseException;

/**
 * Places, pays and cancels orders. A state change and its event are committed together or not at
 * all (K-2).
 *
 * <p>A rejection precedes any change and does not roll back: under an Idempotency-Key, the
 * surrounding transaction stores it as the response.
 */
@Service
@Transactional(noRollbackFor = ErrorResponseException.class)
class OrderPayments {

  private final Orders orders;
  private final VisibleOrders visible;
  private final OrderEvents events;
  private final EventSettings settings;
  private final Supplier<UUID> ids;
  private final Clock clock;

  private volatile @Nullable UUID namespace;

  OrderPayments(
      Orders orders,
      VisibleOrders visible,
      OrderEvents events,
      EventSettings settings,
      Supplier<UUID> ids,
      Clock clock) {
    this.orders = orders;
    this.visible = visible;
    this.events = events;
    this.settings = settings;
    this.ids = ids;
    this.clock = clock;
  }

  Order place(PlaceOrder request) {
    String number = request.orderNumber();
    if (number != null) {
      orders.lockNumber(number);
      if (orders.existsByOrderNumber(number)) {
        throw Conflicts.orderNumberTaken();
      }
    }
    Order order = new Order(ids.get(), request, clock);
    events.requirePublishable(order);
    return orders.save(order);
  }

  Order pay(UUID id) {
    Order order = visible.lock(id);
    events.publish(order.pay(namespace(), clock));
    return order;
  }

  /**
   * Pays the order of the request's number, creating it if necessary. Changes nothing if it is
   * already paid.
   */
  Recorded<Order> placeAndPay(PlaceOrder request) {
    UUID installation = namespace();
    String number = requireNonNull(request.orderNumber());
    orders.lockNumber(number);
    Order order = orders.findLockedByOrderNumber(number).orElse(null);
    if (order == null) {
      order = new Order(ids.get(), request, clock);
    } else {
      order.requireSameAs(request);
      if (order.status() == OrderStatus.PAID) {
        return new Recorded<>(order, false);
      }
      order.takeDetails(request);
    }
    events.requirePublishable(order);
    events.publish(order.pay(installation, clock));
    return new Recorded<>(orders.save(order), true); // after pay(): a new order needs no update
  }

  Order cancel(UUID id) {
    Order order = visible.lock(id);
    OrderCancelled event = order.cancel(namespace(), clock);
    if (settings.cancellations()) {
      events.publish(event);
      order.markPublished(event);
    }
    return order;
  }

  private UUID namespace() {
    UUID known = namespace;
    if (known == null) {
      known = orders.eventIdNamespace();
      namespace = known;
    }
    return known;
  }
}
