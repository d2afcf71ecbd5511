package id.kabar.orders.recovery;

/** Places a request among the rows of the shop's outbox. */
public interface TableEnd {

  /** Never fails, and waits only briefly: the position has no id if the table is unreachable. */
  RowPosition now();

  /**
   * Keeps the order's waiting corrections from becoming the newest by an earlier edit. Never fails.
   */
  void outrankRetries(String orderNumber);
}
