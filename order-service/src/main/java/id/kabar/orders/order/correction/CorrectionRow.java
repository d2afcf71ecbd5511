package id.kabar.orders.order.correction;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.recovery.RowOrigin;
import id.kabar.orders.recovery.RowPosition;

/**
 * The row of the shop's outbox that reports a correction.
 *
 * @param position its id, with the latest time of the order's unfinished corrections up to it
 * @param recovered whether it is applied during a recovery
 * @param readdressed whether it has failed with another address
 */
public record CorrectionRow(
    String key, RowPosition position, boolean recovered, boolean readdressed) {

  public static CorrectionRow of(RowOrigin row) {
    return new CorrectionRow(row.key(), row.position(), row.recovered(), false);
  }

  long id() {
    return requireNonNull(position.id());
  }
}
