package id.kabar.notification.operations.support;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.RequestedEmail;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the id in a route names: an order, a requested email of an order, or a standalone email.
 *
 * @param order null for a standalone email
 * @param email null if the id is that of an order
 */
record HistorySubject(@Nullable Order order, @Nullable RequestedEmail email) {

  /**
   * Looks up the id of an order, or the id or event id of a requested email.
   *
   * @throws OrderLookupFailed if it is none of them, or order-service is unavailable
   */
  static HistorySubject of(UUID id, OrderService orders) {
    try {
      return new HistorySubject(orders.order(id), null);
    } catch (OrderLookupFailed e) {
      if (!e.isPermanent()) {
        throw e;
      }
      RequestedEmail email = orders.email(id).orElseThrow(() -> e);
      return new HistorySubject(
          email.orderId() == null ? null : orders.order(email.orderId()), email);
    }
  }

  /** The id that its history is stored under. */
  UUID aggregateId() {
    return order != null ? order.id() : requireNonNull(email).id();
  }

  /** Returns the email that a request means: the one that it names, else the one in its route. */
  @Nullable UUID selected(@Nullable UUID named) {
    return named != null || email == null ? named : email.eventId();
  }
}
