package id.kabar.orders.privacy.erasure;

/** The statements of {@link StoredJson}, to be formatted with its table, text, rows, assignment. */
final class StoredJsonSql {

  /**
   * Returns only locations, because the texts of all rows may not fit the heap. The {@code case}
   * keeps PostgreSQL from reading the texts of other rows. The lock keeps an update, such as the
   * relay's, from moving a row.
   */
  static final String FIND =
      "select ctid::text from %1$s where %3$s and case when %3$s then %2$s ~ :inName end for no key update";

  static final String READ =
      "select %2$s from %1$s where ctid = :row::tid and case when %3$s then %2$s ~ :inName end";

  /** The old text distinguishes the rows that several partitions have at one location. */
  static final String WRITE =
      "update %1$s set %4$s where ctid = :row::tid and case when %3$s then %2$s = :old end";

  private StoredJsonSql() {}
}
