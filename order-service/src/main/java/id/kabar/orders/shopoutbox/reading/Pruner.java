package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.erasure.ExpiredAddresses;
import id.kabar.orders.shopoutbox.recovery.DoneRows;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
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
  static boolean prune(ShopConnection shop, Duration retention, ExpiredAddresses addresses) {
    var tooLate = olderThan(BEYOND_ANY_DELAY, shop, ShopOutboxSql.DUE_TOO_LATE);
    boolean morePostponed = change(shop, "waiting", tooLate, ShopOutboxSql.MAKE_DUE);
    var done = olderThan(retention, shop, ShopOutboxSql.EXPIRED_DONE);
    boolean moreDone = change(shop, "done", done, ShopOutboxSql.DELETE);
    return eraseFailedPayloads(shop, addresses) || moreDone || morePostponed;
  }

  private static boolean eraseFailedPayloads(ShopConnection shop, ExpiredAddresses addresses) {
    var expired = olderThan(FAILED_PAYLOAD_RETENTION, shop, ShopOutboxSql.EXPIRED_FAILED);
    List<Long> ids = shop.inTransaction(expired::apply);
    addresses.prune(shop);
    addresses.keep(shop, ids);
    // A row that was retried meanwhile keeps its new payload.
    LongFunction<List<Long>> stillExpired =
        now -> ids.isEmpty() ? ids : expired.apply(now).stream().filter(ids::contains).toList();
    return change(shop, "failed", stillExpired, ShopOutboxSql.ERASE_PAYLOAD);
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

  /** Finds a batch of ids, given the time of the shop's transaction. */
  private static LongFunction<List<Long>> olderThan(
      Duration age, ShopConnection shop, String query) {
    return now ->
        ShopConnection.ids(
            shop.sql(query).param("before", now - age.toMillis()).param("limit", BATCH_SIZE));
  }

  private static boolean change(
      ShopConnection shop, String status, LongFunction<List<Long>> rows, String action) {
    return shop.inTransaction(
        now -> {
          List<Long> ids = shop.lock(rows.apply(now));
          // Without rows, the action still reveals a missing privilege or a read-only database.
          List<Long> targets = ids.isEmpty() ? List.of(-1L) : ids;
          int[] changed =
              shop.batch(
                  action,
                  targets.stream()
                      .map(id -> new MapSqlParameterSource("id", id).addValue("status", status))
                      .toList());
          // Row-level security can ignore the action without an error.
          return ids.size() == BATCH_SIZE && IntStream.of(changed).anyMatch(count -> count != 0);
        });
  }
}
