package id.kabar.orders.order.history;

import id.kabar.orders.attachment.Attachments;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.event.Event;
import id.kabar.orders.event.EventIds;
import id.kabar.orders.event.EventPosition;
import id.kabar.orders.event.OrderCancelled;
import id.kabar.orders.event.OrderConfirmed;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.OrderShipped;
import id.kabar.orders.event.OrderTrackingAdded;
import id.kabar.orders.event.PaidOrderCancelled;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderStatus;
import id.kabar.orders.order.Orders;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.outbox.Outbox;
import id.kabar.orders.recovery.RecoveryState;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores and publishes the events of orders, and rebuilds them from the order tables, which outlive
 * the outbox archive.
 */
@Component
public class OrderEvents {

  /** An upper bound for everything in an event except items and data. */
  private static final int OTHER_FIELDS_BYTES = 16 * 1024;

  private final Orders orders;
  private final Refunds refunds;
  private final Shipments shipments;
  private final TrackingUpdates updates;
  private final Milestones milestones;
  private final PaidCancellations cancellations;
  private final Attachments attachments;
  private final List<OrderEventSource> sources;
  private final Outbox outbox;
  private final RecoveryState recovery;
  private final JsonMapper json;
  private final EventSettings settings;

  OrderEvents(
      Orders orders,
      Refunds refunds,
      Shipments shipments,
      TrackingUpdates updates,
      Milestones milestones,
      PaidCancellations cancellations,
      Attachments attachments,
      List<OrderEventSource> sources,
      Outbox outbox,
      RecoveryState recovery,
      JsonMapper json,
      EventSettings settings,
      MeterRegistry meters) {
    this.orders = orders;
    this.refunds = refunds;
    this.shipments = shipments;
    this.updates = updates;
    this.milestones = milestones;
    this.cancellations = cancellations;
    this.attachments = attachments;
    this.sources = sources;
    this.outbox = outbox;
    this.recovery = recovery;
    this.json = json;
    this.settings = settings;
    // Reported as 0 until the first event
    Event.types().forEach(type -> meters.counter("outbox.appended", "type", type));
  }

  /** An erased order takes no files, because a second erasure could not find them. */
  public void publish(Order order, OrderEvent event, @Nullable NewAttachments files) {
    switch (event) {
      case OrderRefunded it -> refunds.save(new Refund(it));
      case OrderShipped it -> shipments.save(new Shipment(it));
      case OrderTrackingAdded it -> updates.save(new TrackingUpdate(it));
      case PaidOrderCancelled it -> cancellations.save(new PaidCancellation(it));
      case OrderConfirmed _, OrderPaid _, OrderCancelled _ -> {
        if (order.isPaidLater() || event.position().sequence() > 1) {
          milestones.save(new Milestone(event));
        }
      }
    }
    append(event, order.isErased() ? null : files);
  }

  /** The result of a request, with a warning if its files do not go with that event's email. */
  public <T> Recorded<T> recorded(
      T value, boolean created, @Nullable UUID eventId, @Nullable NewAttachments files) {
    return new Recorded<>(value, created, attachments.warningUnlessStored(eventId, files, created));
  }

  /** Gives the next position of a locked order to an event of an {@link OrderEventSource}. */
  public EventPosition advance(Order order, UUID eventId, Instant now) {
    keepCancellation(order);
    return order.advance(eventId, now);
  }

  /** The order's row holds its cancellation only as long as nothing follows it. */
  public void keepCancellation(Order order) {
    if (order.status() == OrderStatus.CANCELLED && !order.isPaidLater()) {
      ownEvent(order, order.id(), followUpsOf(order))
          .map(Milestone::new)
          .ifPresent(milestones::save);
    }
  }

  /** The id of the order's event of this type, if it has one. */
  public @Nullable UUID idOf(Order order, Class<? extends OrderEvent> type) {
    return of(order).stream().filter(type::isInstance).map(Event::eventId).findFirst().orElse(null);
  }

  /** Publishes an event that the caller has stored, and stores its files. */
  public void append(Event event, @Nullable NewAttachments files) {
    outbox.append(
        recovery.withOrigin(
            attachments.store(event.toOutboxEvent(json, settings.addresses()), files)));
  }

  /** A stored event as it would be published now. */
  public Outbox.Event rebuild(Event event) {
    return recovery.withStoredOrigin(
        attachments.withSummary(event.toOutboxEvent(json, settings.addresses())));
  }

  /** Rejects an order now if a later event of it could exceed the outbox's limit. */
  public void requirePublishable(Order order) {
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
        .map(this::rebuild);
  }

  /** All events of an order, oldest first. A payment whose id was not stored gets a substitute. */
  public List<Event> of(Order order) {
    return of(order, EventIds.ofOrder(order.id(), "payment"));
  }

  private List<Event> of(Order order, UUID defaultPaymentId) {
    List<Event> events = followUpsOf(order);
    ownEvent(order, defaultPaymentId, events).ifPresent(events::addFirst);
    return events;
  }

  private static Optional<OrderEvent> ownEvent(
      Order order, UUID defaultPaymentId, List<Event> followUps) {
    return order
        .ownEvent(defaultPaymentId)
        .filter(own -> followUps.stream().noneMatch(it -> it.eventId().equals(own.eventId())));
  }

  private List<Event> followUpsOf(Order order) {
    List<Event> events = new ArrayList<>();
    if (order.hasFollowUps()) {
      List<FollowUp> followUps = new ArrayList<>(refunds.findByOrderId(order.id()));
      followUps.addAll(shipments.findByOrderId(order.id()));
      followUps.addAll(updates.findByOrderId(order.id()));
      followUps.addAll(milestones.findByOrderId(order.id()));
      if (order.isCancelled()) {
        followUps.addAll(cancellations.findByOrderId(order.id()));
      }
      followUps.forEach(followUp -> events.add(followUp.toEvent(order)));
      sources.forEach(source -> events.addAll(source.eventsOf(order)));
      events.sort(Comparator.comparingInt(event -> event.position().sequence()));
    }
    return events;
  }
}
