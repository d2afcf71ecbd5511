package id.kabar.orders.order;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The result of an idempotent request.
 *
 * @param created false if an earlier request had already recorded it
 * @param attachmentWarning why the request's files were not stored; null if they were, or if it has
 *     none
 * @param ignored why the request did not have its usual effect
 * @param eventId the event that this or the earlier request has caused, if any
 */
public record Recorded<T>(
    T value,
    boolean created,
    @Nullable String attachmentWarning,
    Mismatch.@Nullable Difference ignored,
    @Nullable UUID eventId) {

  public Recorded(T value, boolean created) {
    this(value, created, null);
  }

  public Recorded(T value, boolean created, @Nullable String attachmentWarning) {
    this(value, created, attachmentWarning, null, null);
  }

  public Recorded<T> withEvent(@Nullable UUID id) {
    return new Recorded<>(value, created, attachmentWarning, ignored, id);
  }

  public Recorded<T> outdated(Order order) {
    return ignoring(
        "revision",
        "does not exceed the order's, " + order.changes().revision() + ", so nothing was changed");
  }

  public Recorded<T> ignoring(String field, String message) {
    return new Recorded<>(
        value, created, attachmentWarning, new Mismatch.Difference(field, message), eventId);
  }
}
