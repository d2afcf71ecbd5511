package id.kabar.orders.shopoutbox.connection;

import id.kabar.orders.shopoutbox.table.ShopOutboxSql;

/**
 * What the table's definition guarantees about its ids. A missing key is reported at once, but
 * stops the reading only when a row has no id of its own.
 *
 * @param keyed whether a unique index includes the id
 * @param numbered whether the database gives each new row an id; otherwise the application must
 * @param isUnique whether the database rejects a repeated id, which a wider key does not
 */
public record TableKey(boolean keyed, boolean numbered, boolean isUnique) {

  static TableKey read(Statements shop) {
    return shop.sql(shop.dialect().keyQuery).query(TableKey.class).single();
  }

  public void requireKey() {
    require(keyed, "id has no unique index");
  }

  void requireOwnIds(Statements shop, boolean hasRowWithoutId) {
    require(!hasRowWithoutId || (isUnique && numbered), "a row has the id 0, or none");
    require(
        isUnique || !shop.sql(ShopOutboxSql.IS_ANY_ID_SHARED).query(Boolean.class).single(),
        "several rows have the same id");
  }

  /** Every write is by id. This undoes one that has hit other rows since the last check. */
  static int requireAtMost(long ids, int changedRows) {
    require(changedRows <= ids, "a write matched several rows of one id, and was rolled back");
    return changedRows;
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new Fault.Diagnosed(new Fault(Fault.Kind.KEY_LOST, otherwise));
    }
  }
}
