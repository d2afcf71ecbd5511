package id.kabar.orders.order;

import com.fasterxml.jackson.annotation.JsonIgnore;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the history of an order's revisions and cancellations. It has no personal data.
 *
 * @param revision the highest that the shop had reported by then
 * @param ownRevision that of this report; null if it had none, or version 0.4.0 recorded it
 * @param totalAmount the shop's total after the change, even if another was paid
 * @param reportedAt the shop's time of a cancellation
 */
@Embeddable
public record OrderChange(
    @Enumerated(EnumType.STRING) ChangeType type,
    @Nullable Long revision,
    @JsonIgnore @Nullable Long ownRevision,
    long previousAmount,
    long totalAmount,
    Instant recordedAt,
    @Nullable Instant reportedAt) {

  /** A report without a revision follows everything before it. */
  @Nullable Long rank() {
    return ownRevision == null ? revision : ownRevision;
  }

  public enum ChangeType {
    /** Only the revision is new, or the time of a cancellation that the payment overtook. */
    UNCHANGED,
    REVISED,
    /** Keeps the revision at the time of the payment. */
    PAID,
    REVISED_AFTER_PAYMENT,
    CANCELLED,
    /** Keeps the revision of a repeated or outdated cancellation. */
    CANCELLED_AGAIN,
    REOPENED;

    boolean isVisible() {
      return this != UNCHANGED && this != PAID && this != CANCELLED_AGAIN;
    }
  }
}
