package id.kabar.orders.order.history;

import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.order.Mismatch;
import id.kabar.orders.order.NewRefund;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.PastEvents;
import id.kabar.orders.values.receipt.Details;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import java.time.Instant;
import java.util.List;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;

/** A recorded refund. */
@Entity
@Immutable
class Refund extends FollowUp {

  private long amount;
  private long refundedAmount;
  private @Nullable Long revisedAmount;
  private @Nullable String reason;
  private @Nullable Instant refundedAt;

  @Convert(converter = Details.Column.class)
  @ColumnTransformer(write = "cast(? as json)")
  private @Nullable Details details;

  protected Refund() {}

  Refund(OrderRefunded event) {
    super(event, event.reference());
    this.amount = event.amount();
    this.refundedAmount = event.refundedAmount();
    this.revisedAmount = event.revisedAmount();
    this.reason = event.reason();
    this.refundedAt = event.refundedAt();
    this.details = event.details();
  }

  void requireSameAs(NewRefund request) {
    if (request.amount() != amount) {
      requireSameReference(List.of(Mismatch.Difference.of("amount", request.amount(), amount)));
    }
  }

  @Override
  OrderRefunded toEvent(Order order) {
    return new OrderRefunded(
        eventId,
        PastEvents.of(order).snapshotAt(createdAt),
        createdAt,
        positionIn(order),
        reference,
        amount,
        refundedAmount,
        revisedAmount,
        reason,
        refundedAt,
        details);
  }
}
