package id.kabar.orders.privacy.erasure;

/** The statements of {@link StoredJson}, to be formatted with its table, text, rows, assignment. */
final class StoredJsonSql {

  /**
   * Returns only locations, because the texts of all rows may not fit the heap. The {@code case}
   * keeps PostgreSQL from reading the texts of other rows.
   */
  static final String FIND =
      "select distinct ctid::text from %1$s where %3$s and case when %3$s then %2$s ~ :inName end";

  static final String READ =
      "select %2$s from %1$s where ctid = :row::tid and case when %3$s then %2$s ~ :inName end";

  /** Skips a row that has changed since it was read. */
  static final String WRITE =
      "update %1$s set %4$s where ctid = :row::tid and case when %3$s then %2$s = :old end";

  private StoredJsonSql() {}
}
