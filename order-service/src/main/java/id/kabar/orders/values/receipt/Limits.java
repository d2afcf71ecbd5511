package id.kabar.orders.values.receipt;

/** The limits that a receipt and its parts share. */
final class Limits {

  /** Beyond this, a reader that parses numbers as doubles would see another amount. */
  static final long MAX_AMOUNT = (1L << 53) - 1;

  /** The size of items, adjustments and data as JSON. */
  static final int MAX_BYTES = 256 * 1024;

  private Limits() {}
}
