package id.kabar.orders.shopoutbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.recovery.RowOutcomeSql;
import id.kabar.orders.intake.rejection.FailedRows;
import id.kabar.orders.intake.rejection.Report;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.connection.SpareConnection;
import id.kabar.orders.shopoutbox.erasure.ErasableRows;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.orders.shopoutbox.table.Ascii;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import id.kabar.support.tasks.KnownFailure;
import jakarta.annotation.PreDestroy;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.stereotype.Component;

/**
 * The shop's outbox as operators see it. It has its own connections, so it does not wait for the
 * reader. All but {@link #backlog} throw {@link Unavailable} if the table cannot be used.
 */
@Component
public class ShopOutbox implements FailedRows {

  /**
   * The rows that are not done. An age is null if there is no such row.
   *
   * @param late whether a row is overdue, or has outlasted the maximum wait
   * @param problem why the table cannot be read, and the fix; the counts are then 0
   * @param unread null if the table cannot be read
   */
  public record Backlog(
      long waiting,
      @Nullable Duration oldestWaiting,
      boolean late,
      long failed,
      @Nullable Duration oldestFailed,
      @Nullable String problem,
      @Nullable Unread unread) {

    public static Backlog unreadable(Unavailable cause) {
      return new Backlog(0, null, false, 0, null, cause.getMessage(), null);
    }

    public Backlog asLate() {
      return new Backlog(waiting, oldestWaiting, true, failed, oldestFailed, problem, unread);
    }
  }

  /** The range of the ids of the waiting rows that the reader has not tried yet; null if none. */
  public record Unread(@Nullable Long firstId, @Nullable Long lastId) {}

  /**
   * A row without its payload.
   *
   * @param error why it failed, or what it waits for
   */
  public record Entry(
      long id,
      @Nullable String type,
      @Nullable String orderNumber,
      String status,
      Instant createdAt,
      @Nullable String error) {

    public RowKey key() {
      return new RowKey(id, createdAt.toEpochMilli());
    }
  }

  /** The message names the cause and the fix. */
  public static final class Unavailable extends RuntimeException implements KnownFailure {

    private static final long serialVersionUID = 1;

    private final String summary;
    private final transient BooleanSupplier outage;

    private Unavailable(String message) {
      super(message);
      this.summary = message;
      this.outage = () -> true;
    }

    /**
     * A trigger can make one statement fail with any of these kinds, and may quote a row. That is
     * an outage only if the whole table is unreadable.
     */
    private Unavailable(Fault fault, List<SQLException> causes, BooleanSupplier unreadable) {
      super(fault.toString());
      this.summary =
          switch (fault.kind()) {
            case FAILING, TABLE_MISSING ->
                "A statement on kabar_outbox, or its trigger, failed with SQL state "
                    + (causes.isEmpty() ? "unknown" : causes.getLast().getSQLState())
                    + "; the log of the shop's database has the message";
            default -> fault.cause();
          };
      this.outage =
          switch (fault.kind()) {
            case FAILING, TABLE_MISSING, ACCESS_DENIED -> unreadable;
            default -> () -> true;
          };
    }

    @Override
    public String summary() {
      return summary;
    }

    @Override
    public boolean isOutage() {
      return outage.getAsBoolean();
    }
  }

  private record Total(
      long rows,
      @Nullable Duration oldest,
      Duration overdue,
      Duration longestWait,
      Unread unread) {}

  /** Covers a burst of rows, and the delay of a row's last attempt. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  /** However many requests arrive, they must not use up the shop's connections. */
  private final Semaphore connections = new Semaphore(2, true);

  private final ShopOutboxSettings settings;
  private final Reports reports;
  private final SpareConnection spare;
  private volatile boolean keepsOutcomes;

  public ShopOutbox(ShopOutboxSettings settings, Reports reports) {
    this.settings = settings;
    this.spare = new SpareConnection(settings);
    this.reports = reports;
  }

  public boolean isEnabled() {
    return settings.isEnabled();
  }

  /** Whether the table had the column {@code outcome} when it was last read. */
  public boolean keepsOutcomes() {
    return keepsOutcomes;
  }

  boolean findOutcomeColumn(ShopConnection shop) {
    keepsOutcomes = shop.sql(RowOutcomeSql.HAS_COLUMN).query(Boolean.class).single();
    return keepsOutcomes;
  }

  /** Empty if no shop's outbox is configured. */
  public Backlog backlog() {
    if (!isEnabled()) {
      return new Backlog(0, null, false, 0, null, null, new Unread(null, null));
    }
    try {
      return inTransaction(
          (shop, now) -> {
            shop.key().requireKey();
            Total waiting = total(shop, "waiting", now);
            Total failed = total(shop, "failed", now);
            return new Backlog(
                waiting.rows(),
                waiting.oldest(),
                isLate(waiting),
                failed.rows(),
                failed.oldest(),
                null,
                waiting.unread());
          });
    } catch (Unavailable e) {
      return Backlog.unreadable(e);
    }
  }

  private boolean isLate(Total waiting) {
    return waiting.rows() > 0
        && (waiting.overdue().compareTo(GRACE) > 0
            || waiting.longestWait().compareTo(settings.maxWait().plus(GRACE)) > 0);
  }

  private Total total(ShopConnection shop, String status, long now) {
    return shop.sql(ShopOutboxSql.TOTAL)
        .param("status", status)
        .query(
            (row, _) -> {
              long rows = row.getLong("total");
              keepsOutcomes = row.getBoolean("keeps_outcomes");
              return new Total(
                  rows,
                  rows == 0 ? null : Duration.ofMillis(Math.max(0, now - row.getLong("oldest_ms"))),
                  Duration.ofMillis(now - row.getLong("first_due_ms")),
                  Duration.ofMillis(row.getLong("longest_wait_ms")),
                  new Unread(
                      row.getObject("first_unread", Long.class),
                      row.getObject("last_unread", Long.class)));
            })
        .single();
  }

  /** The oldest failed rows, then the oldest waiting rows, up to the limit of each. */
  public List<Entry> oldest(int limit) {
    return inTransaction(
        (shop, _) ->
            Stream.of("failed", "waiting")
                .flatMap(
                    status ->
                        shop
                            .sql(ShopOutboxSql.OLDEST)
                            .param("status", status)
                            .param("limit", limit)
                            .query((row, _) -> entry(row))
                            .list()
                            .stream())
                .toList());
  }

  private static Entry entry(ResultSet row) throws SQLException {
    byte[] type = row.getBytes("type");
    return new Entry(
        row.getLong("id"),
        type == null ? null : new String(type, UTF_8),
        row.getString("order_number"),
        row.getString("status"),
        Instant.ofEpochMilli(row.getLong("created_ms")),
        row.getString("error"));
  }

  /**
   * Lets a failed row wait again, and returns whether there was one.
   *
   * @param payload replaces the row's payload, unless it is null
   */
  public boolean retry(long id, @Nullable String payload) {
    return inTransaction((shop, _) -> retry(shop, id, payload));
  }

  public static boolean retry(ShopConnection shop, long id, @Nullable String payload) {
    return shop.sql(ShopOutboxSql.RETRY).paramSource(retryOf(id, payload)).update() > 0;
  }

  /**
   * Retries the failed rows that still have a payload, except corrections. Returns their number.
   */
  public int retryAll() {
    return inTransaction(
        (shop, _) -> {
          List<Long> ids = shop.lock(ShopConnection.ids(shop.sql(ShopOutboxSql.RETRIABLE)));
          shop.batch(ShopOutboxSql.RETRY, ids.stream().map(id -> retryOf(id, null)).toList());
          return ids.size();
        });
  }

  private static SqlParameterSource retryOf(long id, @Nullable String payload) {
    return new MapSqlParameterSource("id", id)
        .addValue("payload", payload == null ? null : Ascii.escape(payload), Types.VARCHAR);
  }

  /** Deletes a failed row and dismisses its rejected report. Returns whether there was one. */
  public boolean dismiss(long id) {
    Optional<RowKey> key = keyOfFailedRow(id);
    key.ifPresent(reports::dismiss); // first: if this fails, the row remains for another attempt
    return key.isPresent() && deleteFailedRow(id);
  }

  /** Deletes the row of a dismissed rejected report, if that very row is still failed. */
  @Override
  public void dismissByKey(RowKey rowKey) {
    if (isEnabled() && keyOfFailedRow(rowKey.id()).filter(rowKey::equals).isPresent()) {
      deleteFailedRow(rowKey.id());
    }
  }

  @Override
  public Optional<Report> read(RowKey key) {
    if (!isEnabled()) {
      return Optional.empty();
    }
    return withConnection(
            shop ->
                new ErasableRows(shop, reports.maxPayloadBytes())
                    .withPayload(key.id(), (row, _) -> row))
        .filter(row -> row.createdAt() == key.createdMs() && row.status().equals("failed"))
        .map(ErasableRows.Stored::report);
  }

  private Optional<RowKey> keyOfFailedRow(long id) {
    return inTransaction((shop, _) -> shop.keyOfFailedRow(id));
  }

  private boolean deleteFailedRow(long id) {
    return inTransaction(
        (shop, _) ->
            shop.sql(ShopOutboxSql.DELETE).param("id", id).param("status", "failed").update() > 0);
  }

  <T> T inTransaction(BiFunction<ShopConnection, Long, T> work) {
    return withConnection(shop -> shop.inTransaction(now -> work.apply(shop, now)));
  }

  private <T> T withConnection(Function<ShopConnection, T> work) {
    if (!isEnabled()) {
      throw new Unavailable("No shop's outbox is configured. Set orders.shop-outbox.url.");
    }
    awaitConnection();
    try {
      return spare.use(work);
    } catch (DataAccessException failure) {
      throw new Unavailable(
          Fault.of(failure), Fault.sqlCauses(failure), () -> backlog().problem() != null);
    } finally {
      connections.release();
    }
  }

  private void awaitConnection() {
    try {
      if (connections.tryAcquire(5, TimeUnit.SECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new Unavailable("Earlier requests still wait for the shop's database. Try again later.");
  }

  @PreDestroy
  public void close() {
    spare.close();
  }
}
