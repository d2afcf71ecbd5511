package id.kabar.orders.shopoutbox.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.recovery.ChangeType;
import id.kabar.orders.intake.rejection.Report;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.report.AddressHash;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.orders.shopoutbox.table.Ascii;
import id.kabar.orders.shopoutbox.table.Payload;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Reads rows of any status and size, in short transactions without locks. */
public record ErasableRows(ShopConnection shop, int maxPayloadBytes) {

  private static final int SMALL_PAYLOAD = 16 * 1024;
  private static final int PAGE_SIZE = 500;

  /** One large payload is in memory at a time, however many jobs run. */
  private static final ReentrantLock LARGE = new ReentrantLock(true);

  public record Stored(
      long id, long createdAt, long doneAt, String status, boolean disputed, Report report) {

    RowKey key() {
      return new RowKey(id, createdAt);
    }

    boolean createsOrder() {
      return is("order", "confirmation", "payment");
    }

    boolean setsAddress() {
      return createsOrder() || is("correction");
    }

    boolean isDone() {
      return status.equals("done");
    }

    boolean is(String... kinds) {
      return List.of(kinds).contains(report.kind());
    }

    /** Its order's number, or else its id. The rows of one order decide on each other. */
    Object subject() {
      return Objects.requireNonNullElse(report.orderNumber(), id);
    }

    /** KIND/KEY, if it requests an email. */
    @Nullable String email() {
      return is("email") ? report.reference() : null;
    }
  }

  /** Visits the rows that have a payload, by id. {@code prepare} sees each page of them first. */
  void forEach(Consumer<Set<Stored>> prepare, BiConsumer<Stored, Payload> visitor) {
    for (var ids = idsAfter(Long.MIN_VALUE); !ids.isEmpty(); ids = idsAfter(ids.getLast())) {
      forEach(ids, prepare, _ -> true, visitor);
    }
  }

  /** The same for some rows, whose ids are sorted. Loads no large payload of an unwanted row. */
  void forEach(
      List<Long> ids,
      Consumer<Set<Stored>> prepare,
      Predicate<Stored> wanted,
      BiConsumer<Stored, Payload> visitor) {
    for (List<Long> page : ids.stream().gather(Gatherers.windowFixed(PAGE_SIZE)).toList()) {
      Map<Stored, Payload> rows = read(page, SMALL_PAYLOAD);
      prepare.accept(rows.keySet());
      rows.forEach(
          (row, payload) -> {
            if (!wanted.test(row)) {
              return;
            }
            if (payload.isInMemory()) {
              visitor.accept(row, payload);
            } else {
              withPayload(
                  row.id(),
                  (large, whole) -> {
                    visitor.accept(large, whole);
                    return true;
                  });
            }
          });
    }
  }

  /** Returns nothing if the row has no payload. */
  public <T> Optional<T> withPayload(long id, BiFunction<Stored, Payload, T> work) {
    LARGE.lock();
    try {
      return read(List.of(id), maxPayloadBytes + 1).entrySet().stream()
          .findAny()
          .map(row -> work.apply(row.getKey(), row.getValue()));
    } finally {
      LARGE.unlock();
    }
  }

  /** Returns a row without reading its payload; nothing unless it is failed. */
  Optional<Stored> failed(RowKey key, String orderNumber) {
    var report = new Report("", null, orderNumber, null);
    return shop.inTransaction(_ -> shop.keyOfFailedRow(key.id()))
        .filter(key::equals)
        .map(_ -> new Stored(key.id(), key.createdMs(), 0, "failed", false, report));
  }

  /** The failed rows of this order that have no payload, and so no place in a pass. */
  List<Stored> failedWithoutPayload(String orderNumber) {
    String stored = Ascii.escape(orderNumber);
    List<Stored> rows = new ArrayList<>();
    RowCallbackHandler add =
        row -> {
          if (stored.equals(row.getString("order_number"))) { // MySQL may ignore case
            var report = new Report(kindOf(row), null, orderNumber, null);
            rows.add(
                new Stored(
                    row.getLong("id"), row.getLong("created_ms"), 0, "failed", false, report));
          }
        };
    return shop.inTransaction(
        _ -> {
          shop.sql(RowErasureSql.FAILED_WITHOUT_PAYLOAD).param("number", stored).query(add);
          return rows;
        });
  }

  List<Long> unfinishedIds() {
    return ids(shop.sql(RowErasureSql.UNFINISHED_IDS)).stream().sorted().toList();
  }

  List<Long> doneIdsOf(Set<String> orderNumbers) {
    return ShopConnection.inSlices(
        orderNumbers.stream().map(it -> Ascii.escape(it, Row.ORDER_NUMBER_LENGTH)).toList(),
        slice -> ids(shop.sql(RowErasureSql.DONE_IDS_OF_ORDERS).param("numbers", slice)));
  }

  private List<Long> idsAfter(long id) {
    return ids(shop.sql(RowErasureSql.NEXT_IDS).param("after", id).param("limit", PAGE_SIZE));
  }

  private List<Long> ids(JdbcClient.StatementSpec query) {
    return shop.inTransaction(_ -> ShopConnection.ids(query));
  }

  private Map<Stored, Payload> read(List<Long> ids, int bytes) {
    return convertedOrElse(
        () -> query(ShopOutboxSql.READ, ids, bytes),
        () -> {
          if (ids.size() == 1) {
            return query(RowErasureSql.READ_UNCONVERTED, ids, bytes);
          }
          Map<Stored, Payload> rows = new LinkedHashMap<>();
          ids.forEach(id -> rows.putAll(read(List.of(id), bytes)));
          return rows;
        });
  }

  private static <T> T convertedOrElse(Supplier<T> converted, Supplier<T> unconverted) {
    try {
      return converted.get();
    } catch (DataAccessException failure) {
      if (Fault.sqlCauses(failure).stream().noneMatch(Fault::isCausedByData)) {
        throw failure;
      }
      return unconverted.get();
    }
  }

  private Map<Stored, Payload> query(String sql, List<Long> ids, int bytes) {
    Map<Stored, Payload> rows = new LinkedHashMap<>();
    RowCallbackHandler add =
        row -> {
          long id = row.getLong("id");
          byte[] start = Payload.startIn(row);
          if (start != null) {
            rows.put(
                stored(row, start),
                new Payload(start, row.getLong("size"), bytes, offset -> part(id, offset, bytes)));
          }
        };
    return shop.inTransaction(
        _ -> {
          shop.sql(sql + " order by id").param("ids", ids).param("bytes", bytes).query(add);
          return rows;
        });
  }

  private byte[] part(long id, int offset, int bytes) {
    return convertedOrElse(
        () -> part(RowErasureSql.READ_PART, id, offset, bytes),
        () -> part(RowErasureSql.READ_PART_UNCONVERTED, id, offset, bytes));
  }

  /** Empty if the payload was removed meanwhile. */
  private byte[] part(String sql, long id, int offset, int bytes) {
    return shop.inTransaction(
        _ ->
            shop.sql(sql)
                .param("id", id)
                .param("from", offset + 1)
                .param("bytes", bytes)
                .query((row, _) -> Objects.requireNonNullElse(row.getBytes(1), new byte[0]))
                .optional()
                .orElse(new byte[0]));
  }

  private static Stored stored(ResultSet row, byte[] payload) throws SQLException {
    return new Stored(
        row.getLong("id"),
        row.getLong("created_ms"),
        row.getLong("due_ms"),
        row.getString("status").toLowerCase(Locale.ROOT),
        AddressHash.decode(row.getLong("waited_ms")).equals(AddressHash.DISPUTED),
        Report.ofRow(kindOf(row), payload));
  }

  private static String kindOf(ResultSet row) throws SQLException {
    String type = new String(Objects.requireNonNullElse(row.getBytes("type"), new byte[0]), UTF_8);
    return type.equals(ChangeType.CORRECTION) ? "correction" : Reports.nameOf(type);
  }
}
