package id.kabar.orders.order.correction;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.recovery.RowKey;
import id.kabar.orders.recovery.RowOrigin;
import id.kabar.orders.recovery.RowPosition;

/**
 * The row of the shop's outbox that reports a correction.
 *
 * @param position not before those of the order's unfinished corrections that it follows
 * @param recovered whether it is applied during a recovery
 * @param readdressed whether it has failed with another address
 */
public record CorrectionRow(
    RowKey key, RowPosition position, boolean recovered, boolean readdressed) {

  public static CorrectionRow of(RowOrigin row) {
    return new CorrectionRow(row.key(), row.key().position(), row.recovered(), false);
  }

  long id() {
    return requireNonNull(position.id());
  }

  /** Whether an edit has made it newer than a row with a higher id. */
  boolean overtakesOthers() {
    return id() != key.id();
  }
}
