package id.kabar.orders.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.customer.CustomerName;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.outbox.Outbox;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** An order was paid: version 1, as docs/events/order-paid.v1.json describes it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record OrderPaid(
    UUID eventId,
    UUID orderId,
    EmailAddress customerEmail,
    long totalAmount,
    String currency,
    Instant paidAt,
    @Nullable String customerLocale,
    @Nullable CustomerName customerName) {

  static final String TYPE = "OrderPaid";

  private static final EmailAddress ASK = new EmailAddress("ask-order-service@kabar.invalid");

  /** Of an order that has just been paid. */
  static OrderPaid of(Order order, UUID eventId, Instant paidAt) {
    return new OrderPaid(
        eventId,
        order.id(),
        order.customerEmail().forMailServers(),
        order.totalAmount(),
        order.currency(),
        paidAt,
        order.customerLocale(),
        order.customerName());
  }

  /** The event without the customer, for whom notification-service asks this service. */
  OrderPaid withoutCustomer() {
    return new OrderPaid(
        eventId, orderId, ASK, totalAmount, currency, paidAt, customerLocale, null);
  }

  /** The headers are CloudEvents' Kafka binding in binary mode. */
  Outbox.Event toOutboxEvent(JsonMapper json) {
    return new Outbox.Event(
        eventId,
        "Order",
        orderId.toString(),
        TYPE,
        json.writeValueAsString(this),
        Map.of(
            "ce_specversion", "1.0",
            "ce_id", eventId.toString(),
            "ce_type", "id.kabar.OrderPaid.v1",
            "ce_source", "/order-service",
            "ce_subject", orderId.toString(),
            "ce_time", paidAt.toString(),
            "content-type", "application/json"));
  }
}
