package id.kabar.orders.order;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.event.EventIds;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.outbox.Outbox;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Publishes the events of orders, and rebuilds them from the order tables, which outlive the outbox
 * archive.
 */
@Component
public class OrderEvents {

  /** An upper bound for everything in an event except items and data. */
  private static final int OTHER_FIELDS_BYTES = 16 * 1024;

  private final Orders orders;
  private final Refunds refunds;
  private final Shipments shipments;
  private final Outbox outbox;
  private final JsonMapper json;
  private final EventSettings settings;

  OrderEvents(
      Orders orders,
      Refunds refunds,
      Shipments shipments,
      Outbox outbox,
      JsonMapper json,
      EventSettings settings,
      MeterRegistry meters) {
    this.orders = orders;
    this.refunds = refunds;
    this.shipments = shipments;
    this.outbox = outbox;
    this.json = json;
    this.settings = settings;
    for (Class<?> type : OrderEvent.class.getPermittedSubclasses()) {
      meters.counter(
          "outbox.appended", "type", type.getSimpleName()); // reported as 0 until the first event
    }
  }

  void publish(OrderEvent event) {
    outbox.append(event.toOutboxEvent(json, settings.addresses()));
  }

  /** Rejects an order now if a later event of it could exceed the outbox's limit. */
  void requirePublishable(Order order) {
    int bytes = order.receipt().bytes();
    if (bytes > 0 && settings.addresses()) {
      outbox.requireRoomFor(bytes + OTHER_FIELDS_BYTES);
    }
  }

  /**
   * Rebuilds an event as it would be published now, so without erased fields. A payment takes the
   * given id, because version 0.1.0 did not store its own.
   *
   * @param eventType the outbox event type, such as OrderPaid
   */
  @Transactional(readOnly = true)
  public Optional<Outbox.Event> rebuild(UUID orderId, UUID eventId, String eventType) {
    return orders.findById(orderId).stream()
        .flatMap(order -> of(order, eventId).stream())
        .filter(event -> event.type().equals(eventType) && event.eventId().equals(eventId))
        .findFirst()
        .map(event -> event.toOutboxEvent(json, settings.addresses()));
  }

  /** All events of an order, oldest first. A payment whose id was not stored gets a substitute. */
  List<OrderEvent> of(Order order) {
    return of(order, EventIds.ofOrder(order.id(), "payment"));
  }

  private List<OrderEvent> of(Order order, UUID defaultPaymentId) {
    List<OrderEvent> events = new ArrayList<>();
    order.publishedCancellation().ifPresent(events::add);
    if (order.status() == OrderStatus.PAID) {
      events.add(
          new OrderPaid(
              requireNonNullElse(order.paymentEventId(), defaultPaymentId), order.snapshot()));
    }
    if (order.hasFollowUps()) {
      List<FollowUp> followUps = new ArrayList<>(refunds.findByOrderId(order.id()));
      followUps.addAll(shipments.findByOrderId(order.id()));
      followUps.sort(Comparator.comparingInt(followUp -> followUp.sequence));
      followUps.forEach(followUp -> events.add(followUp.toEvent(order)));
    }
    return events;
  }
}
