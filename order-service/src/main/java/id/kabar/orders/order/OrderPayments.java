package id.kabar.orders.order;

import id.kabar.orders.outbox.Outbox;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Pays an order: the change of its state and the event that tells of it are committed together, or
 * not at all (K-2).
 */
@Service
class OrderPayments {

  /**
   * What events tell of the customer.
   *
   * @param addresses false: neither address nor name are in any event, and so not in Kafka;
   *     notification-service asks for them when it writes the email
   */
  @ConfigurationProperties("orders.events")
  record CustomerInEvents(@DefaultValue("true") boolean addresses) {}

  private final Orders orders;
  private final Outbox outbox;
  private final Supplier<UUID> ids;
  private final Clock clock;
  private final JsonMapper json;
  private final CustomerInEvents customer;

  OrderPayments(
      Orders orders,
      Outbox outbox,
      Supplier<UUID> ids,
      Clock clock,
      JsonMapper json,
      CustomerInEvents customer,
      MeterRegistry meters) {
    this.orders = orders;
    this.outbox = outbox;
    this.ids = ids;
    this.clock = clock;
    this.json = json;
    this.customer = customer;
    meters.counter("outbox.appended", "type", OrderPaid.TYPE); // with 0, before the first payment
  }

  /**
   * Joins the transaction of a request under an Idempotency-Key. There a refusal is committed as
   * the request's answer, so it does not roll back.
   *
   * @throws OrderNotPending if it is paid or cancelled already, also by a payment at the same
   *     moment
   */
  @Transactional(noRollbackFor = {OrderNotFound.class, OrderNotPending.class})
  Order pay(UUID id) {
    // The row is locked before the event draws its position: so events of one order have the order
    // of their commits.
    Instant now = Order.now(clock);
    Order order = orders.change(id, OrderStatus.PAID, now);
    OrderPaid paid = OrderPaid.of(order, ids.get(), now);
    outbox.append((customer.addresses() ? paid : paid.withoutCustomer()).toOutboxEvent(json));
    return order;
  }
}
