package id.kabar.notification.operations.support;

import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.RequestedEmail;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What the id in a route names. */
sealed interface HistorySubject {

  /** An order. The event is that of the requested email whose id has led to it, if one has. */
  record OfOrder(Order order, @Nullable UUID event) implements HistorySubject {}

  record Standalone(RequestedEmail email) implements HistorySubject {}

  /** An id for which {@link #of} has failed. This service may still have a history under it. */
  record Unknown(UUID id) implements HistorySubject {}

  /**
   * Looks up the id of an order, or the id or event id of a requested email.
   *
   * @throws OrderLookupFailed if it is none of them, or order-service is unavailable
   */
  static HistorySubject of(UUID id, OrderService orders) {
    try {
      return new OfOrder(orders.order(id), null);
    } catch (OrderLookupFailed e) {
      if (!e.isPermanent()) {
        throw e;
      }
      RequestedEmail email = orders.email(id).orElseThrow(() -> e);
      return email.orderId() == null
          ? new Standalone(email)
          : new OfOrder(orders.order(email.orderId()), email.eventId());
    }
  }

  /** The id that its history is stored under. */
  default UUID aggregateId() {
    return switch (this) {
      case OfOrder it -> it.order().id();
      case Standalone it -> it.email().id();
      case Unknown it -> it.id();
    };
  }

  /** Returns the email that a request means: the one that it names, else the one in its route. */
  default @Nullable UUID selected(@Nullable UUID named) {
    return switch (this) {
      case OfOrder it when named == null -> it.event();
      case Standalone it when named == null -> it.email().eventId();
      default -> named;
    };
  }
}
