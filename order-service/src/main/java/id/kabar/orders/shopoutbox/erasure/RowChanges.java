package id.kabar.orders.shopoutbox.erasure;

import static id.kabar.orders.shopoutbox.table.Schedule.AT_ONCE;

import id.kabar.orders.shopoutbox.erasure.ErasableRows.Stored;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.orders.shopoutbox.table.Ascii;
import id.kabar.orders.shopoutbox.table.Mark;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.sql.Types;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The writes of an erasure. Each locks one row briefly, and returns false if the row has changed
 * since it was read.
 *
 * @param subjects receives the {@linkplain Stored#subject subjects} of the written rows
 */
record RowChanges(ErasableRows rows, Reports reports, AtomicInteger count, Set<Object> subjects) {

  /** Blanks a row and makes it done. */
  boolean close(Stored row) {
    // The report goes first, because a repeated erasure would not find a blank row.
    reports.dismiss(row.key());
    return blank(row, "done");
  }

  boolean blank(Stored row, String status) {
    return counted(
        rows.shop()
            .inTransaction(
                now ->
                    update(RowErasureSql.BLANK, row)
                        .param("newStatus", status)
                        .param("error", Mark.ERASED)
                        .param(
                            "number",
                            Ascii.escape(row.report().orderNumber(), Row.ORDER_NUMBER_LENGTH),
                            Types.VARCHAR)
                        .param(
                            "due",
                            row.isDone() ? row.doneAt() : status.equals("done") ? now : AT_ONCE)
                        .update()));
  }

  /** Blanks a row that is too large to be applied. */
  boolean readdress(Stored row, EmailAddress former, EmailAddress current, ErasedAddress erased) {
    return rows.withPayload(
            row.id(),
            (_, payload) ->
                new PayloadAddresses(payload)
                    .replace(former, current, erased)
                    .map(text -> rewrite(row, text))
                    .orElseGet(() -> blank(row, row.isDone() ? "done" : "failed")))
        .orElse(true);
  }

  /** Not counted, because it removes nothing, and no other change depends on it. */
  void addEmailIds(Stored row, String ids) {
    var uncounted = new RowChanges(rows, reports, new AtomicInteger(), new HashSet<>());
    var _ =
        rows.withPayload(
            row.id(),
            (_, payload) ->
                new PayloadAddresses(payload)
                    .withEmailIds(ids)
                    .map(text -> uncounted.rewrite(row, text)));
  }

  private boolean rewrite(Stored row, String payload) {
    return counted(
        rows.shop()
            .inTransaction(
                _ -> update(RowErasureSql.REWRITE, row).param("payload", payload).update()));
  }

  private JdbcClient.StatementSpec update(String sql, Stored row) {
    subjects.add(row.subject());
    return rows.shop().sql(sql).param("id", row.id()).param("status", row.status());
  }

  private boolean counted(int updated) {
    count.addAndGet(updated);
    return updated > 0;
  }
}
