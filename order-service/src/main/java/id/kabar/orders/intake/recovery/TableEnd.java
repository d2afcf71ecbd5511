package id.kabar.orders.intake.recovery;

import id.kabar.orders.intake.origin.RowPosition;

/** Places a request among the rows of the shop's outbox. */
public interface TableEnd {

  /** Never fails, and waits only briefly: the position has no id if the table is unreachable. */
  RowPosition now();

  /**
   * Clears the address hashes of the order's waiting corrections, so that a row that was edited
   * before this request does not win over it. Never fails.
   */
  void outrankRetries(String orderNumber);
}
