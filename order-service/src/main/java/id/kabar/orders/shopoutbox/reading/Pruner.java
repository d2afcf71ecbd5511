package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.recovery.DoneRows;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Deletes old done rows, erases the payloads of old rows, and drops due times that a wrong clock
 * has set, a small batch at a time.
 */
final class Pruner {

  /** Time enough to correct a row, and a limit for its personal data. */
  private static final Duration FAILED_PAYLOAD_RETENTION = Duration.ofDays(30);

  /** A negative age: later than any row is postponed. */
  private static final Duration BEYOND_ANY_DELAY = Duration.ofMinutes(-1);

  private static final int BATCH_SIZE = 500;

  private Pruner() {}

  /** Returns whether more rows may have expired. */
  static boolean prune(ShopConnection shop, Duration retention) {
    boolean morePostponed =
        prune(
            shop, "waiting", ShopOutboxSql.DUE_TOO_LATE, BEYOND_ANY_DELAY, ShopOutboxSql.MAKE_DUE);
    boolean moreFailed =
        prune(
            shop,
            "failed",
            ShopOutboxSql.EXPIRED_FAILED,
            FAILED_PAYLOAD_RETENTION,
            ShopOutboxSql.ERASE_PAYLOAD);
    return prune(shop, "done", ShopOutboxSql.EXPIRED_DONE, retention, ShopOutboxSql.DELETE)
        || moreFailed
        || morePostponed;
  }

  /** The cursor saves reading the same erased rows each time. Returns whether more may follow. */
  static boolean erasePayloads(ShopConnection shop, DoneRows cursor, Duration age) {
    return cursor.advancePast(
        shop.inTransaction(
            now -> {
              List<DoneRows.Done> page = cursor.page(shop, now - age.toMillis());
              List<Long> ids =
                  shop.lock(
                      page.stream()
                          .filter(DoneRows.Done::hasExpiringPayload)
                          .map(DoneRows.Done::id)
                          .toList());
              shop.batch(
                  ShopOutboxSql.ERASE_PAYLOAD,
                  ids.stream()
                      .map(id -> new MapSqlParameterSource("id", id).addValue("status", "done"))
                      .toList());
              // The cursor stops before a row that another transaction holds.
              return page.stream()
                  .takeWhile(row -> !row.hasExpiringPayload() || ids.contains(row.id()))
                  .toList();
            }));
  }

  private static boolean prune(
      ShopConnection shop, String status, String query, Duration age, String action) {
    return shop.inTransaction(
        now -> {
          List<Long> ids =
              shop.lock(
                  ShopConnection.ids(
                      shop.sql(query)
                          .param("before", now - age.toMillis())
                          .param("limit", BATCH_SIZE)));
          // Without rows, the action still reveals a missing privilege or a read-only database.
          List<Long> targets = ids.isEmpty() ? List.of(-1L) : ids;
          int[] changed =
              shop.batch(
                  action,
                  targets.stream()
                      .map(id -> new MapSqlParameterSource("id", id).addValue("status", status))
                      .toList());
          // Row-level security can ignore the action without an error.
          return ids.size() == BATCH_SIZE && IntStream.of(changed).anyMatch(rows -> rows != 0);
        });
  }
}
