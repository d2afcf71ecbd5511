package id.kabar.orders.shopoutbox.secret;

import id.kabar.orders.api.SecretBodies;
import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.shopoutbox.connection.KabarUnavailable;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.erasure.ErasableRows;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.orders.shopoutbox.table.Payload;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.namedparam.SimplePropertySqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Erases the payloads of secret emails when they expire. Kabar's database lists the done rows, and
 * recovery completes that list after a restore. Failed rows are not recovered, so each is read
 * once. Only the reader's thread uses it.
 */
@Component
public class SecretRows {

  private static final int BATCH_SIZE = 100;

  /** After this much, the reader polls again. */
  private static final int BATCH_BYTES = 4 * 1024 * 1024;

  /** A retry, which may replace the payload, changes {@code processedMs}. */
  record Version(long id, String status, long createdMs, long processedMs) {

    RowKey key() {
      return new RowKey(id, createdMs);
    }
  }

  /** {@link Instant#MAX} for a row without a secret. */
  private final Map<Version, Instant> expiryOfFailed = new HashMap<>();

  private final JdbcClient kabar;
  private final Reports reports;

  public SecretRows(JdbcClient kabar, Reports reports) {
    this.kabar = kabar;
    this.reports = reports;
  }

  /** Returns whether more rows may have expired. */
  public boolean eraseExpired(ShopConnection shop) {
    return eraseDone(shop) || eraseFailed(shop);
  }

  private boolean eraseDone(ShopConnection shop) {
    Set<RowKey> keys =
        KabarUnavailable.inKabar(
            () ->
                kabar
                    .sql(SecretRowSql.EXPIRED)
                    .param(BATCH_SIZE)
                    .query((row, _) -> RowKey.parse(row.getString(1)))
                    .set());
    if (keys.isEmpty()) {
      return false;
    }
    String[] finished = RowKey.storedArray(shop.inTransaction(_ -> eraseDone(shop, keys)));
    KabarUnavailable.inKabar(() -> kabar.sql(SecretRowSql.FINISH).param("keys", finished).update());
    return keys.size() == BATCH_SIZE && finished.length > 0;
  }

  /** Returns the keys without those of rows that are locked, or not marked yet. */
  private static Set<RowKey> eraseDone(ShopConnection shop, Set<RowKey> keys) {
    List<Version> rows =
        shop.sql(SecretRowSql.BY_IDS)
            .param("ids", keys.stream().map(RowKey::id).toList())
            .query(Version.class)
            .list();
    List<Version> erased =
        erase(
            shop,
            rows.stream()
                .filter(row -> keys.contains(row.key()) && !row.status().equals("waiting"))
                .toList());
    Set<RowKey> finished = new HashSet<>(keys);
    rows.stream().filter(row -> !erased.contains(row)).map(Version::key).forEach(finished::remove);
    return finished;
  }

  private boolean eraseFailed(ShopConnection shop) {
    Set<Version> failed =
        shop.inTransaction(_ -> shop.sql(SecretRowSql.FAILED).query(Version.class).set());
    expiryOfFailed.keySet().retainAll(failed);
    long bytes = 0;
    for (Version row :
        failed.stream().filter(it -> !expiryOfFailed.containsKey(it)).limit(BATCH_SIZE).toList()) {
      if (bytes < BATCH_BYTES) {
        bytes += readExpiry(shop, row);
      }
    }
    if (expiryOfFailed.values().stream().anyMatch(Instant.MAX::isAfter)) {
      shop.inTransaction(now -> erase(shop, failedAndExpired(Instant.ofEpochMilli(now))));
    }
    return expiryOfFailed.size() < failed.size();
  }

  private List<Version> failedAndExpired(Instant now) {
    return expiryOfFailed.entrySet().stream()
        .filter(row -> !row.getValue().isAfter(now))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the size of the payload. */
  private long readExpiry(ShopConnection shop, Version row) {
    record Read(Instant expiry, long size) {}
    Read read =
        new ErasableRows(shop, reports.maxPayloadBytes())
            .withPayload(row.id(), (_, payload) -> new Read(expiryOf(row, payload), payload.size()))
            .orElse(new Read(Instant.MAX, 0));
    expiryOfFailed.put(row, read.expiry());
    return read.size();
  }

  private static Instant expiryOf(Version row, Payload payload) {
    // A shop may write local time.
    Instant createdAt = Instant.ofEpochMilli(Math.min(row.createdMs(), row.processedMs()));
    return payload.isSearchable()
        ? SecretBodies.expiryOf(payload::open, createdAt).orElse(Instant.MAX)
        : SecretBodies.expiry(null, createdAt);
  }

  /** Returns the rows that no other transaction holds. */
  private static List<Version> erase(ShopConnection shop, List<Version> rows) {
    Set<Long> ids = Set.copyOf(shop.lock(rows.stream().map(Version::id).toList()));
    List<Version> locked = rows.stream().filter(row -> ids.contains(row.id())).toList();
    shop.batch(
        SecretRowSql.BLANK, locked.stream().map(SimplePropertySqlParameterSource::new).toList());
    return locked;
  }
}
