package id.kabar.orders.order.history;

import id.kabar.orders.event.Event;
import id.kabar.orders.event.EventIds;
import id.kabar.orders.event.EventPosition;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderStatus;
import id.kabar.orders.order.Orders;
import id.kabar.orders.order.PastEvents;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.outbox.Outbox;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/**
 * Stores and publishes the events of orders, and rebuilds them from the order tables, which outlive
 * the outbox archive.
 */
@Component
public class OrderEvents {

  private static final Comparator<Event> BY_SEQUENCE =
      Comparator.comparingInt(event -> event.position().sequence());

  private final Orders orders;
  private final FollowUps followUps;
  private final List<OrderEventSource> sources;
  private final EventPublisher publisher;
  private volatile @Nullable UUID namespace;

  OrderEvents(
      Orders orders,
      FollowUps followUps,
      List<OrderEventSource> sources,
      EventPublisher publisher) {
    this.orders = orders;
    this.followUps = followUps;
    this.sources = sources;
    this.publisher = publisher;
  }

  /** Distinguishes this installation's event ids. */
  public UUID namespace() {
    UUID known = namespace;
    if (known == null) {
      known = orders.eventIdNamespace();
      namespace = known;
    }
    return known;
  }

  /**
   * Joins the caller's transaction. Call it after the order's transition, so that a new order needs
   * only an insert; Hibernate updates an existing one.
   */
  public Recorded<Order> saveAndAppendToOutbox(
      Order order, Optional<? extends OrderEvent> event, Submission report) {
    if (order.isNew()) {
      orders.save(order);
    }
    event.ifPresent(it -> publish(order, it, report));
    return recorded(order, true, event.map(OrderEvent::eventId).orElse(null), report);
  }

  /** An erased order takes no files, because a second erasure could not find them. */
  void publish(Order order, OrderEvent event, Submission report) {
    followUps.save(order, event);
    publisher.append(
        List.of(
            new EventPublisher.NewEvent(
                event, report.origin(), order.isErased() ? null : report.files())));
  }

  /** The result of a request, with a warning if its files do not go with that event's email. */
  public <T> Recorded<T> recorded(
      T value, boolean created, @Nullable UUID eventId, Submission report) {
    return publisher.recorded(value, created, eventId, report.files());
  }

  /** Gives the next position of a locked order to an event of an {@link OrderEventSource}. */
  public EventPosition advance(Order order, UUID eventId, Instant now) {
    keepCancellation(order);
    return order.advance(eventId, now);
  }

  /** The order's row holds its cancellation only as long as nothing follows it. */
  public void keepCancellation(Order order) {
    if (order.status() == OrderStatus.CANCELLED && !order.isPaidLater()) {
      ownEvent(order, order.id(), storedMilestones(order))
          .map(Milestone::new)
          .ifPresent(followUps.milestones()::save);
    }
  }

  /** The id of the order's confirmation, payment or cancellation of this type, if it has one. */
  public @Nullable UUID idOf(Order order, Class<? extends OrderEvent> type) {
    return milestones(order, substitutePaymentId(order)).stream()
        .filter(type::isInstance)
        .map(Event::eventId)
        .findFirst()
        .orElse(null);
  }

  /** Rejects an order now if a later event of it could exceed the outbox's limit. */
  public void requirePublishable(Order order) {
    publisher.requireRoomFor(order.receipt().bytes());
  }

  /**
   * Rebuilds an event as it would be published now, so without erased fields. A payment takes the
   * given id, because version 0.1.0 did not store its own.
   *
   * @param eventType the outbox event type, such as OrderPaid
   */
  @Transactional(readOnly = true)
  public Optional<Outbox.Event> rebuild(UUID orderId, UUID eventId, String eventType) {
    return orders
        .findById(orderId)
        .flatMap(order -> find(order, eventId, eventId))
        .filter(event -> event.type().equals(eventType))
        .map(publisher::rebuild);
  }

  /**
   * All events of an order, oldest first. They share the order's items, and lack their own details,
   * so that the list stays small. A transaction would keep those incomplete rows for its later
   * queries, so none may be open.
   */
  public List<Event> withoutDetails(Order order) {
    Assert.state(
        !TransactionSynchronizationManager.isActualTransactionActive(), "A transaction is open");
    List<Event> events = milestones(order, substitutePaymentId(order));
    if (order.hasFollowUps()) {
      events.addAll(followUps.refundsAndParcelsWithoutDetails(order));
      sources.forEach(source -> events.addAll(source.eventsWithoutDetails(order)));
      events.sort(BY_SEQUENCE);
    }
    return events;
  }

  /** One complete event of an order. */
  public Optional<Event> find(Order order, UUID eventId) {
    return find(order, eventId, substitutePaymentId(order));
  }

  private Optional<Event> find(Order order, UUID eventId, UUID defaultPaymentId) {
    return withDetails(order, eventId)
        .or(
            () ->
                milestones(order, defaultPaymentId).stream()
                    .filter(it -> it.eventId().equals(eventId))
                    .findFirst());
  }

  /** The follow-up with this id, unless it is a milestone. */
  private Optional<Event> withDetails(Order order, UUID eventId) {
    Optional<Event> found = Optional.empty();
    if (order.hasFollowUps()) {
      found = followUps.refundOrParcel(order, eventId);
      for (OrderEventSource source : sources) {
        found = found.or(() -> source.eventOf(order, eventId));
      }
    }
    return found;
  }

  /** For a payment whose id was not stored. */
  private static UUID substitutePaymentId(Order order) {
    return EventIds.ofOrder(order.id(), "payment");
  }

  private List<Event> milestones(Order order, UUID defaultPaymentId) {
    List<Event> events = storedMilestones(order);
    ownEvent(order, defaultPaymentId, events).ifPresent(events::addFirst);
    return events;
  }

  /** A cancelled order's last event is its cancellation only if no follow-up has that id. */
  private Optional<OrderEvent> ownEvent(
      Order order, UUID defaultPaymentId, List<Event> milestones) {
    return PastEvents.of(order)
        .ownEvent(defaultPaymentId)
        .filter(own -> milestones.stream().noneMatch(it -> it.eventId().equals(own.eventId())))
        .filter(own -> own instanceof OrderPaid || withDetails(order, own.eventId()).isEmpty());
  }

  private List<Event> storedMilestones(Order order) {
    List<Event> events = new ArrayList<>();
    if (order.hasFollowUps()) {
      events.addAll(followUps.milestonesOf(order));
      events.sort(BY_SEQUENCE);
    }
    return events;
  }
}
