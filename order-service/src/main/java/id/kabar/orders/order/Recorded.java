package id.kabar.orders.order;

import org.jspecify.annotations.Nullable;

/**
 * The result of an idempotent request.
 *
 * @param created false if an earlier request had already recorded it
 * @param attachmentWarning why the request's files were not stored; null if they were, or if it has
 *     none
 */
public record Recorded<T>(T value, boolean created, @Nullable String attachmentWarning) {

  public Recorded(T value, boolean created) {
    this(value, created, null);
  }
}
