package id.kabar.orders.order.history;

import id.kabar.orders.event.PaidOrderCancelled;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.PastEvents;
import jakarta.persistence.Entity;
import java.time.Instant;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;

/** The recorded cancellation of a paid order. */
@Entity
@Immutable
class PaidCancellation extends FollowUp {

  private @Nullable Instant cancelledAt;
  private @Nullable Long refundableAmount;

  protected PaidCancellation() {}

  PaidCancellation(PaidOrderCancelled event) {
    super(event, event.type());
    this.cancelledAt = event.cancelledAt();
    this.refundableAmount = event.refundableAmount();
  }

  @Override
  PaidOrderCancelled toEvent(Order order) {
    return new PaidOrderCancelled(
        eventId,
        PastEvents.of(order).snapshot(true, createdAt),
        createdAt,
        positionIn(order),
        cancelledAt,
        refundableAmount);
  }
}
