package id.kabar.orders.order;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the history of an order's revisions and cancellations. It has no personal data.
 *
 * @param revision the highest that the shop had reported by then
 * @param totalAmount the shop's total after the change, even if another was paid
 * @param reportedAt the shop's time of a cancellation
 */
@Embeddable
public record OrderChange(
    @Enumerated(EnumType.STRING) ChangeType type,
    @Nullable Long revision,
    long previousAmount,
    long totalAmount,
    Instant recordedAt,
    @Nullable Instant reportedAt) {

  public enum ChangeType {
    /** Only the revision is new. */
    UNCHANGED,
    REVISED,
    /** Keeps the revision at the time of the payment. */
    PAID,
    REVISED_AFTER_PAYMENT,
    CANCELLED,
    /** Keeps the revision of a repeated cancellation. */
    CANCELLED_AGAIN,
    REOPENED;

    boolean isVisible() {
      return this != UNCHANGED && this != PAID && this != CANCELLED_AGAIN;
    }
  }
}
