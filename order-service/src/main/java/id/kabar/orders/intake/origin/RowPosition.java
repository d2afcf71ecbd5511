package id.kabar.orders.intake.origin;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * A place in the shop's outbox. The function {@code is_later} compares two.
 *
 * @param id null for a request that could not reach the table
 * @param createdMs by the shop's clock, unless the id is null
 */
public record RowPosition(@Nullable Long id, long createdMs) {

  /** The higher id and the later time of the two positions. */
  public RowPosition orLater(RowPosition other) {
    return new RowPosition(
        Math.max(requireNonNull(id), requireNonNull(other.id)),
        Math.max(createdMs, other.createdMs));
  }
}
