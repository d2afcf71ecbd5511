package id.kabar.orders.order.correction;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.origin.RowPosition;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a row's correction wins over the order's latest one. The later position in the
 * shop's outbox wins. A row that was edited to another address wins from any position, because the
 * edit is the newest report. Kabar detects an edit by the hash of the address with which the row
 * failed. A correction over HTTP clears that hash, and so does postponing the row; only its
 * position counts then.
 *
 * <p>The function {@code is_later} in schema.sql compares the positions: a higher id or a later
 * time suffices, because a restore reuses ids and a clock can be set back. Each of two rows can
 * thus be later than the other, so this is no total order.
 *
 * @param appliedBefore whether the row was applied with another address
 * @param outranked whether the row's own position is not later than the latest correction's
 */
public record CorrectionRank(CorrectionRow row, boolean appliedBefore, boolean outranked) {

  /** A waiting or failed correction in the shop's outbox. */
  public interface Unfinished {

    RowKey key();

    /** Whether it has failed, and now has another address. */
    boolean isReaddressed();

    /** Whether it has failed, and still has that address. */
    boolean hasFailedAddress();
  }

  /**
   * Places a row after the order's corrections with lower ids, whatever their times. An edited row
   * also follows those that have failed and were not edited, so that their retries lose.
   */
  public static RowPosition positionAmong(Unfinished row, List<? extends Unfinished> all) {
    return all.stream()
        .filter(
            it -> it.key().id() < row.key().id() || (it.hasFailedAddress() && row.isReaddressed()))
        .map(it -> it.key().position())
        .reduce(row.key().position(), RowPosition::orLater);
  }

  boolean wins() {
    return !outranked || appliedBefore || row.readdressed();
  }

  /**
   * The position that the next correction must exceed; empty if the previous one stays. Its time
   * never decreases, or the replaced correction would be later than a back-dated winner.
   */
  Optional<RowPosition> nextPosition(RowPosition previous) {
    RowPosition afterBoth = row.position().orLater(previous);
    if (outranked) {
      return overtakesHigherIds() ? Optional.of(afterBoth) : Optional.empty();
    }
    return Optional.of(new RowPosition(row.position().id(), afterBoth.createdMs()));
  }

  /**
   * A recovery cannot see that a row was edited, so Kabar writes such a win to the shop's outbox as
   * a change row.
   */
  boolean needsChangeRow() {
    return (outranked || overtakesHigherIds()) && !row.recovered();
  }

  private boolean overtakesHigherIds() {
    return requireNonNull(row.position().id()) > row.key().id();
  }
}
