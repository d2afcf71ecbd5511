package id.kabar.orders.order.history;

import id.kabar.orders.event.EventPosition;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.order.Mismatch;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.PastEvents;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Persistable;

/**
 * The stored form of an event that the order's own row does not hold. It detects repeated requests,
 * and the event can be rebuilt from it.
 */
@MappedSuperclass
abstract class FollowUp implements Persistable<UUID> {

  @Id UUID eventId;
  UUID orderId;
  String reference;
  Instant createdAt;
  int sequence;
  private @Nullable UUID previousEventId;
  private @Nullable Instant previousEventAt;

  @SuppressWarnings("NullAway.Init") // Hibernate sets the fields
  protected FollowUp() {}

  FollowUp(OrderEvent event, String reference) {
    EventPosition position = event.position();
    this.eventId = event.eventId();
    this.orderId = event.order().orderId();
    this.reference = reference;
    this.createdAt = event.occurredAt();
    this.sequence = position.sequence();
    this.previousEventId = position.previousEventId();
    this.previousEventAt = position.previousEventAt();
  }

  abstract OrderEvent toEvent(Order order);

  static void requireSameReference(List<Mismatch.Difference> differences) {
    Mismatch.requireNone(
        Mismatch.Subject.REFERENCE, "This reference was already used for the order", differences);
  }

  EventPosition positionIn(Order order) {
    return position(PastEvents.of(order).paymentEventIdAt(createdAt));
  }

  EventPosition position(@Nullable UUID paymentEventId) {
    return new EventPosition(sequence, paymentEventId, previousEventId, previousEventAt);
  }

  @Override
  public UUID getId() {
    return eventId;
  }

  /** Rows are only inserted, so saving needs no select. */
  @Override
  public boolean isNew() {
    return true;
  }
}
