package id.kabar.notification.customers;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import id.kabar.notification.operator.Problems;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.OrderServiceException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Reads orders, their events and their customers from order-service. */
@Component
public class OrderService {

  /** Replaces the address of an erased customer, who gets no email. */
  public static final String ERASED = "erased@kabar.invalid";

  /** Replaces the address in an event whose personal fields must be fetched. */
  public static final String WITHHELD = "ask-order-service@kabar.invalid";

  /** Short, because a request is made while an email is claimed. */
  private static final Duration SEND_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final OrderServiceClient client;

  OrderService(OrderServiceClient client) {
    this.client = client;
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Orders(List<Order> orders) {}

  /** Returns the fields that an event omits when {@code orders.events.addresses} is false. */
  public ObjectNode personalFields(UUID order, UUID event) {
    return get(ObjectNode.class, SEND_TIMEOUT, "/orders/{order}/customer?eventId=" + event, order);
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Events(List<OrderEvent> events) {}

  /** Returns the complete events of an order, oldest first. */
  public List<OrderEvent> events(UUID order) {
    return get(Events.class, TIMEOUT, "/orders/{order}/events", order).events();
  }

  /** Returns the order with the shop's own number, if there is one. */
  public List<Order> ordersByNumber(String number) {
    // 0.1.0 ignores the parameter and lists all orders.
    return search(
            "orderNumber", number, "orderNumber: must be an order number, such as INV/2026/0042")
        .stream()
        .filter(order -> number.equals(order.orderNumber()))
        .toList();
  }

  public Order order(UUID order) {
    return get(Order.class, TIMEOUT, "/orders/{order}", order);
  }

  /** The latest orders of a mailbox. */
  public List<Order> ordersOf(String address) {
    return search(
        "customerEmail", address, "customer: must be an email address, such as ani@example.com");
  }

  /** The operator typed the value, so HTTP 400 means a mistake in it, not an outage. */
  private List<Order> search(String parameter, String value, String ifRejected) {
    try {
      return client.get(Orders.class, TIMEOUT, "/orders?" + parameter + "={value}", value).orders();
    } catch (OrderServiceException e) {
      throw e.status() == 400 ? Problems.badRequest(ifRejected) : lookupFailed(e);
    }
  }

  private <T> T get(Class<T> type, Duration timeout, String path, Object variable) {
    try {
      return client.get(type, timeout, path, variable);
    } catch (OrderServiceException e) {
      throw lookupFailed(e);
    }
  }

  private static OrderLookupFailed lookupFailed(OrderServiceException e) {
    return e.status() == 404
        ? new OrderLookupFailed("order-service has no such order", true)
        : new OrderLookupFailed(e.getMessage(), false);
  }
}
