package id.kabar.orders.order;

import id.kabar.orders.event.OrderRefunded;
import jakarta.persistence.Entity;
import java.util.List;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;

/** A recorded refund. */
@Entity
@Immutable
class Refund extends FollowUp {

  private long amount;
  private long refundedAmount;
  private @Nullable String reason;

  protected Refund() {}

  Refund(OrderRefunded event) {
    super(event, event.position(), event.reference());
    this.amount = event.amount();
    this.refundedAmount = event.refundedAmount();
    this.reason = event.reason();
  }

  void requireSameAs(RefundOrder request) {
    if (request.amount() != amount) {
      throw Conflicts.referenceReused(
          List.of(Conflicts.difference("amount", request.amount(), amount)));
    }
  }

  @Override
  OrderRefunded toEvent(Order order) {
    return new OrderRefunded(
        eventId,
        order.snapshot(),
        createdAt,
        positionIn(order),
        reference,
        amount,
        refundedAmount,
        reason);
  }
}
