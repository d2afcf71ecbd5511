package id.kabar.orders.order;

import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.event.OrderEvent;
import java.time.Clock;
import java.util.Optional;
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
@Transactional(noRollbackFor = {OrderRejection.class, ErrorResponseException.class})
public class OrderPayments {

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

  /** Places a pending order, which has no event. Its number must be new. */
  public Order place(NewOrder request) {
    if (findLocked(request.orderNumber()).isPresent()) {
      throw Mismatch.numberTaken();
    }
    return create(request);
  }

  /** Places a pending order. Changes nothing if the same order exists, whatever its status. */
  public Recorded<Order> placeUnlessPlaced(NewOrder request) {
    Order order = findLocked(request.orderNumber()).orElse(null);
    if (order == null) {
      return new Recorded<>(create(request), true);
    }
    order.requireSameAs(request, Mismatch.Subject.ORDER_NUMBER);
    return new Recorded<>(order, false);
  }

  /** Whether the request's number belongs to an order that never had its address. */
  public boolean isOfAnotherCustomer(NewOrder request) {
    return findLocked(request.orderNumber())
        .filter(order -> !order.hasHad(request.customerEmail()))
        .isPresent();
  }

  /** Places a pending order, unless any order has its number. */
  public void placeIfAbsent(NewOrder request) {
    if (findLocked(request.orderNumber()).isEmpty()) {
      create(request);
    }
  }

  private Order create(NewOrder request) {
    Order order = new Order(ids.get(), request, clock);
    events.requirePublishable(order);
    return save(order, Optional.empty(), null).value();
  }

  /**
   * Confirms the order of the request's number, creating it if necessary. Changes nothing if it is
   * already confirmed or paid.
   */
  public Recorded<Order> placeToPayLater(
      NewOrder request, boolean silent, @Nullable NewAttachments files) {
    Order order = findLocked(request.orderNumber()).orElse(null);
    if (order == null) {
      order = new Order(ids.get(), request, clock);
    } else {
      order.requireSameAs(request, Mismatch.Subject.ORDER_NUMBER);
      if (order.isPaidLater() || order.status() == OrderStatus.PAID) {
        return events.recorded(order, false, order.confirmationEventId(), files);
      }
      order.takeDetails(request);
    }
    events.requirePublishable(order);
    return save(order, order.confirm(silent, namespace(), clock), files);
  }

  public Recorded<Order> pay(UUID id, Payment payment, @Nullable NewAttachments files) {
    Order order = visible.lockToPayOrCancel(id);
    return save(order, order.pay(payment, namespace(), clock), files);
  }

  /**
   * Pays the order of the request's number, creating it if necessary. Changes nothing if it is
   * already paid.
   */
  public Recorded<Order> placeAndPay(
      NewOrder request, Payment payment, @Nullable NewAttachments files) {
    UUID installation = namespace();
    Order order = findLocked(request.orderNumber()).orElse(null);
    if (order == null) {
      order = new Order(ids.get(), request, clock);
    } else {
      order.requireSameAs(request, Mismatch.Subject.PAYMENT);
      if (order.status() == OrderStatus.PAID) {
        return events.recorded(order, false, order.paymentEventId(), files);
      }
      order.takeDetails(request);
    }
    events.requirePublishable(order);
    return save(order, order.pay(payment, installation, clock), files);
  }

  public Recorded<Order> cancel(UUID id, @Nullable NewAttachments files) {
    Order order = visible.lockToPayOrCancel(id);
    return save(order, order.cancel(!settings.cancellations(), namespace(), clock), files);
  }

  private Optional<Order> findLocked(@Nullable String number) {
    if (number == null) {
      return Optional.empty();
    }
    orders.lockNumber(number);
    return orders.findLockedByOrderNumber(number);
  }

  /** Called after the transition, so that a new order needs no update. */
  private Recorded<Order> save(
      Order order, Optional<? extends OrderEvent> event, @Nullable NewAttachments files) {
    if (order.isNew()) {
      orders.save(order);
    }
    event.ifPresent(it -> events.publish(order, it, files));
    return events.recorded(order, true, event.map(OrderEvent::eventId).orElse(null), files);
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
