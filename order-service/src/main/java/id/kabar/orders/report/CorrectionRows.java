package id.kabar.orders.report;

import id.kabar.orders.customer.ErasedAddress;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.recovery.RowOrigin;
import java.util.List;
import java.util.function.Supplier;

/** Keeps the emails of a row from an address that another row replaces. */
interface CorrectionRows {

  /**
   * Runs a use case after the waiting corrections of its order, in the caller's transaction. Throws
   * if it records something new while a correction is unresolved; the caller then rolls back.
   *
   * @param related by id
   */
  Recorded<?> applyBefore(
      Object request, RowOrigin own, Supplier<Recorded<?>> useCase, List<RelatedRow> related);

  /**
   * Creates the lost order of a readdressed row with its erased first address, so that its events
   * get the ids that they had.
   */
  void placeAsBefore(Object request, ErasedAddress first);

  /** Gives an unresolved correction a rejected report if it has none, as after a restore. */
  void keepRejected(RelatedRow failed);
}
