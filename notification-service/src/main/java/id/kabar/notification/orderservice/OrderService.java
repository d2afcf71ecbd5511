package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.orderservice.InputRejected.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads orders, requested emails, their events and their recipients from order-service, and
 * corrects addresses.
 */
@Component
public class OrderService {

  /** Short, because a request is made while an email is claimed. */
  private static final Duration SEND_TIMEOUT = Duration.ofSeconds(1);

  /** Short, because other resends wait meanwhile. */
  private static final Duration RESEND_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** With their content, each of an order's events would repeat its items. */
  private static final String EVENTS = "/orders/{order}/events?content=false";

  private static final Logger log = LoggerFactory.getLogger(OrderService.class);

  private final OrderServiceClient client;

  OrderService(OrderServiceClient client) {
    this.client = client;
  }

  /** The first page of a list; {@code next} is null if it is the only one. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Orders(List<Order> orders, @Nullable String next) {}

  /** If {@code more} is true, the list is full, so that older emails may match too. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Emails(
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<RequestedEmail> emails, boolean more) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Attachments(List<AttachmentSummary> attachments) {}

  /** Returns the fields that an event omits when {@code orders.events.addresses} is false. */
  public ObjectNode personalFields(ParsedEvent email) {
    StoredEvent stored = email.fields();
    UUID event = email.original();
    return personalFields(
            stored.isStandalone() ? "emails" : "orders", email.envelope().orderId(), event)
        .or(
            () ->
                Optional.ofNullable(stored.text("orderNumber"))
                    .flatMap(number -> reportedAgain(number, event))
                    .flatMap(newId -> personalFields("orders", newId, event)))
        .orElseThrow(OrderService::lost);
  }

  /** Returns the recipient and the data of a secret email. They must reach only the provider. */
  public ObjectNode secretFields(UUID event) {
    ObjectNode fields =
        find(ObjectNode.class, SEND_TIMEOUT, "/emails/{event}/secret", event)
            .orElseThrow(() -> notFound(event, "secret data"));
    if (!fields.has("details") && hasRecipient(fields)) {
      // The clocks differ, and the next claim finds it expired too.
      throw new OrderLookupFailed("the secret has expired in order-service", false);
    }
    return fields;
  }

  /** Whether these personal fields have been neither erased nor removed by an expiry. */
  static boolean hasRecipient(ObjectNode fields) {
    return switch (Recipient.of(fields.path("customerEmail").asString(""))) {
      case Recipient.Present _, Recipient.Withheld _ -> true;
      case Recipient.Erased _, Recipient.Expired _ -> false;
    };
  }

  /** Explains HTTP 404 for a part of an email, which is permanent only if the email is lost. */
  public OrderLookupFailed notFound(UUID event, String part) {
    return find(RequestedEmail.class, SEND_TIMEOUT, "/emails/{event}", event).isPresent()
        ? new OrderLookupFailed(
            "order-service has the email, but its "
                + part
                + " was not found; check any proxy at notification.orders.url",
            false)
        : lost();
  }

  private static OrderLookupFailed lost() {
    return new OrderLookupFailed(
        "order-service has no such order or email; if it was lost in a failover or restore, the shop must report it again",
        true);
  }

  /** An order that was lost in a failover and reported again has a new id. */
  private Optional<UUID> reportedAgain(String number, UUID event) {
    return list(Orders.class, SEND_TIMEOUT, "/orders?orderNumber={number}", number)
        .orders()
        .stream()
        .map(Order::id)
        .filter(order -> hasEvent(order, event))
        .findFirst();
  }

  /** The number alone could be that of another installation's order. */
  private boolean hasEvent(UUID order, UUID event) {
    return get(OrderActivity.class, SEND_TIMEOUT, EVENTS, order).events().stream()
        .anyMatch(each -> event.equals(each.eventId()));
  }

  private Optional<ObjectNode> personalFields(String collection, UUID id, UUID event) {
    return find(
        ObjectNode.class, SEND_TIMEOUT, "/" + collection + "/{id}/customer?eventId=" + event, id);
  }

  /**
   * Returns the events of an order or of a standalone email, oldest first; see {@link #complete}.
   */
  public List<OrderEvent> events(UUID aggregate) {
    return activity(aggregate).events();
  }

  public OrderActivity activity(UUID aggregate) {
    return find(OrderActivity.class, TIMEOUT, EVENTS, aggregate)
        .orElseGet(() -> get(OrderActivity.class, TIMEOUT, "/emails/{email}/events", aggregate));
  }

  /** Returns a listed event with its items and data, which the list of an order omits. */
  public OrderEvent complete(OrderEvent listed) {
    UUID order = listed.stored().uuid("orderId");
    if (order == null) {
      return listed;
    }
    String path = "/orders/{order}/events?sequence=" + listed.stored().sequence();
    return get(OrderActivity.class, RESEND_TIMEOUT, path, order).events().stream()
        .filter(each -> Objects.equals(each.eventId(), listed.eventId()))
        .findFirst()
        .orElseThrow(OrderService::lost);
  }

  /** Returns the requested email with this id or event id. */
  public Optional<RequestedEmail> email(UUID id) {
    return find(RequestedEmail.class, TIMEOUT, "/emails/{email}", id);
  }

  /** The latest requested emails with this key, of any kind. */
  public Emails emailsByKey(String key) {
    return searchEmails("key", key);
  }

  /** The latest requested emails with this reference. */
  public Emails emailsByReference(String reference) {
    return searchEmails("reference", reference);
  }

  /** The latest requested emails to a mailbox. */
  public Emails emailsTo(String address) {
    return searchEmails("to", address);
  }

  /** No email has a value that order-service rejects. */
  private Emails searchEmails(String parameter, String value) {
    try {
      return client.list(Emails.class, TIMEOUT, "/emails?" + parameter + "={value}", value);
    } catch (OrderServiceException e) {
      if (e.status() == 400) {
        return new Emails(List.of(), false);
      }
      throw lookupFailed(e);
    }
  }

  /**
   * Lists the request attachments of an event, in the order of the request; none if they are
   * confidential.
   */
  public List<AttachmentSummary> attachments(OrderEvent event) {
    if (event.eventId() == null
        || event.attachmentCount() == 0
        || event.stored().visibility().isConfidential()) {
      return List.of();
    }
    return list(Attachments.class, TIMEOUT, "/events/{event}/attachments", event.eventId())
        .attachments();
  }

  /** Returns the open rejected reports of an order number, or all of them. */
  public RejectedReports rejectedReports(@Nullable String orderNumber) {
    return orderNumber == null
        ? list(RejectedReports.class, TIMEOUT, "/rejected-reports")
        : list(
            RejectedReports.class, TIMEOUT, "/rejected-reports?orderNumber={number}", orderNumber);
  }

  /** Returns the waiting and failed rows of the shop's outbox. */
  public ShopOutbox shopOutbox() {
    return list(ShopOutbox.class, TIMEOUT, "/shop-outbox");
  }

  /** Changes the order's address on behalf of an operator. Repeating the call changes nothing. */
  public void correctAddress(UUID order, String address, String operator, String reason) {
    var correction = Map.of("customerEmail", address, "requestedBy", operator, "reason", reason);
    try {
      client.post(correction, TIMEOUT, "/orders/{order}/corrections", order);
    } catch (OrderServiceException e) {
      throw switch (e.status()) {
        case 400 -> new InputRejected(Reason.INVALID_NEW_ADDRESS);
        case 403 -> lacksScopeTo("correct addresses");
        case 409 -> new InputRejected(Reason.CUSTOMER_ERASED);
        default -> lookupFailed(e);
      };
    }
  }

  /**
   * Records where a requested email is sent again, so that search and erasure find it by that
   * address. The email is also sent if order-service has lost it.
   */
  public void addRecipient(UUID email, String address) {
    try {
      client.post(Map.of("to", address), RESEND_TIMEOUT, "/emails/{email}/recipients", email);
    } catch (OrderServiceException e) {
      switch (e.status()) {
        case 400 -> throw new InputRejected(Reason.INVALID_NEW_ADDRESS);
        case 409 ->
            throw new InputRejected(
                "customer-data-expired".equals(e.problem())
                    ? Reason.RECIPIENT_EXPIRED
                    : Reason.RECIPIENT_ERASED);
        case 403 -> throw lacksScopeTo("record a resend's address for search and erasure");
        case 404 ->
            log.warn(
                "Search and erasure will not find email {} by the address of its resend: order-service has no such email",
                email);
        default -> throw lookupFailed(e);
      }
    }
  }

  private static OrderLookupFailed lacksScopeTo(String purpose) {
    return new OrderLookupFailed(
        "order-service returned HTTP 403; to "
            + purpose
            + ", grant notification-service's API key or token the scope orders:correct, and add it to notification.orders.oauth2.scopes",
        false);
  }

  /** Returns the order with the shop's own number, if there is one. */
  public List<Order> ordersByNumber(String number) {
    return search("orderNumber", number, Reason.INVALID_ORDER_NUMBER).orders();
  }

  public Order order(UUID order) {
    return get(Order.class, TIMEOUT, "/orders/{order}", order);
  }

  /** The latest orders of a mailbox. */
  public Orders ordersOf(String address) {
    return search("customerEmail", address, Reason.INVALID_CUSTOMER_ADDRESS);
  }

  /** The operator typed the value, so HTTP 400 means a mistake in it, not an outage. */
  private Orders search(String parameter, String value, Reason ifRejected) {
    try {
      return client.list(Orders.class, TIMEOUT, "/orders?" + parameter + "={value}", value);
    } catch (OrderServiceException e) {
      throw e.status() == 400 ? new InputRejected(ifRejected) : lookupFailed(e);
    }
  }

  private <T> T get(Class<T> type, Duration timeout, String path, Object variable) {
    try {
      return client.get(type, timeout, path, variable);
    } catch (OrderServiceException e) {
      throw lookupFailed(e);
    }
  }

  private <T> T list(Class<T> type, Duration timeout, String path, Object... variables) {
    try {
      return client.list(type, timeout, path, variables);
    } catch (OrderServiceException e) {
      throw lookupFailed(e);
    }
  }

  private <T> Optional<T> find(Class<T> type, Duration timeout, String path, Object... variables) {
    try {
      return Optional.of(client.get(type, timeout, path, variables));
    } catch (OrderServiceException e) {
      if (e.status() == 404) {
        return Optional.empty();
      }
      throw lookupFailed(e);
    }
  }

  private static OrderLookupFailed lookupFailed(OrderServiceException e) {
    return e.status() == 404
        ? new OrderLookupFailed("order-service has no such order or email", true)
        : new OrderLookupFailed(e);
  }
}
