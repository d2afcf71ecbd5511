package id.kabar.orders.shopoutbox.recovery;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.recovery.ChangeType;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cursor over the done rows, by the time of their completion. */
public final class DoneRows {

  static final int PAGE_SIZE = 500;

  public record Done(
      long id,
      long doneAt,
      long createdMs,
      String type,
      @Nullable String orderNumber,
      boolean recorded,
      boolean hasPayload,
      @Nullable String changeId) {

    /** The payload of an erasure has no address, and stays as long as its row. */
    public boolean hasExpiringPayload() {
      return hasPayload && !ChangeType.ERASURE.equals(type);
    }

    RowKey key() {
      return new RowKey(id, createdMs);
    }

    /** Its key in {@code applied_row}. Kabar's own rows are recorded by the id of their change. */
    String recordKey() {
      return changeId == null ? key().stored() : changeId;
    }
  }

  private long due;
  private long id = Long.MIN_VALUE;

  public DoneRows(long from) {
    due = from;
  }

  public List<Done> page(ShopConnection shop, long until) {
    return shop.sql(ShopOutboxSql.DONE_AFTER)
        .param("due", due)
        .param("id", id)
        .param("until", until)
        .param("limit", PAGE_SIZE)
        .query((row, _) -> done(row))
        .list();
  }

  /** Spring's mappers catch an exception for each column with an underscore, in each row. */
  private static Done done(ResultSet row) throws SQLException {
    return new Done(
        row.getLong("id"),
        row.getLong("due_ms"),
        row.getLong("created_ms"),
        row.getString("type"),
        row.getString("order_number"),
        row.getBoolean("recorded"),
        row.getBoolean("has_payload"),
        row.getString("change_id"));
  }

  /** Returns whether more rows may follow. */
  public boolean advancePast(List<Done> page) {
    if (!page.isEmpty()) {
      due = page.getLast().doneAt();
      id = page.getLast().id();
    }
    return page.size() == PAGE_SIZE;
  }
}
