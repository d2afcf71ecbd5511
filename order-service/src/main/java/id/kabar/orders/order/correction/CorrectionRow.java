package id.kabar.orders.order.correction;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.intake.origin.RowPosition;

/**
 * The row of the shop's outbox that reports a correction.
 *
 * @param position see {@link CorrectionRank#positionAmong}
 * @param recovered whether it is applied during a recovery
 * @param readdressed whether it has failed with another address
 */
public record CorrectionRow(
    RowKey key, RowPosition position, boolean recovered, boolean readdressed) {

  public static CorrectionRow of(RowOrigin row) {
    return new CorrectionRow(row.key(), row.key().position(), row.recovered(), false);
  }
}
