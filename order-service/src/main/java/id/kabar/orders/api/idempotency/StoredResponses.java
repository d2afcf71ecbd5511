package id.kabar.orders.api.idempotency;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The stored responses, by idempotency key. All methods except {@code prune} run in the transaction
 * of the request.
 */
@Component
class StoredResponses {

  private static final Logger log = LoggerFactory.getLogger(StoredResponses.class);

  /**
   * A response, and the fingerprints of its request.
   *
   * @param meaning null if the early 0.1.0 build stored the response
   */
  @SuppressWarnings("ArrayRecordComponent") // rows of bytes; never compared as a whole
  record Response(
      byte[] fingerprint,
      byte @Nullable [] meaning,
      int status,
      @Nullable String contentType,
      @Nullable String location,
      byte[] body) {}

  /**
   * Retention of the responses stored under idempotency keys.
   *
   * @param retention How long a key and its response are kept, by the database's clock.
   * @param pruneInterval Interval between deletions of expired responses.
   * @param pruneBatch Maximum number of expired responses that one statement deletes.
   */
  @ConfigurationProperties("orders.idempotency")
  record IdempotencySettings(
      @DefaultValue("24h") Duration retention,
      @DefaultValue("10m") Duration pruneInterval,
      @DefaultValue("1000") int pruneBatch) {

    IdempotencySettings {
      if (!retention.isPositive() || !pruneInterval.isPositive() || pruneBatch < 1) {
        throw new IllegalArgumentException(
            "orders.idempotency: retention, prune-interval and prune-batch must be positive");
      }
    }
  }

  private final JdbcClient jdbc;
  private final IdempotencySettings settings;

  StoredResponses(JdbcClient jdbc, IdempotencySettings settings) {
    this.jdbc = jdbc;
    this.settings = settings;
  }

  /** Claims the key until the end of the transaction; false: another request holds it. */
  boolean claim(String key) {
    return jdbc.sql(IdempotencySql.CLAIM).param("key", key).query(Boolean.class).single();
  }

  Optional<Response> find(String key) {
    return jdbc.sql(IdempotencySql.FIND)
        .param("key", key)
        .query(
            (row, n) ->
                new Response(
                    row.getBytes("fingerprint"),
                    row.getBytes("meaning"),
                    row.getInt("status"),
                    row.getString("content_type"),
                    row.getString("location"),
                    row.getBytes("body")))
        .optional();
  }

  void store(String key, Response response) {
    jdbc.sql(IdempotencySql.STORE)
        .param("key", key)
        .param("fingerprint", response.fingerprint())
        .param("meaning", response.meaning())
        .param("status", response.status())
        .param("contentType", response.contentType())
        .param("location", response.location())
        .param("body", response.body())
        .param("retentionSeconds", settings.retention().toSeconds())
        .update();
  }

  /** Deletes expired responses in batches, so that locks are short. */
  @Scheduled(fixedDelayString = "${orders.idempotency.prune-interval:10m}")
  void prune() {
    int total = 0;
    int deleted;
    do {
      deleted = jdbc.sql(IdempotencySql.PRUNE).param("batch", settings.pruneBatch()).update();
      total += deleted;
    } while (deleted == settings.pruneBatch());
    if (total > 0) {
      log.info("Deleted {} expired idempotency keys", total);
    }
  }
}
