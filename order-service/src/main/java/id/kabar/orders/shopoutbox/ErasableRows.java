package id.kabar.orders.shopoutbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.customer.ErasedAddress;
import id.kabar.orders.rejection.Report;
import id.kabar.orders.report.Reports;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Reads and overwrites rows of any status, in short transactions that lock one row at most. */
record ErasableRows(ShopConnection shop, int maxPayloadBytes) {

  /** The {@code error} of a row that an erasure has blanked. */
  static final String ERASED = "erased";

  private static final int SMALL_PAYLOAD = 16 * 1024;

  record Stored(long id, long createdAt, long dueAt, String status, Report report) {

    boolean isDone() {
      return status.equals("done");
    }

    boolean is(String... kinds) {
      return List.of(kinds).contains(report.kind());
    }

    /** KIND/KEY, if it requests an email. */
    @Nullable String email() {
      return is("email") ? report.reference() : null;
    }
  }

  /** Visits the rows that have a payload, by id. */
  void forEach(BiConsumer<Stored, byte[]> visitor) {
    for (var ids = idsAfter(Long.MIN_VALUE); !ids.isEmpty(); ids = idsAfter(ids.getLast())) {
      read(ids, SMALL_PAYLOAD)
          .forEach(
              (row, start) -> {
                if (start.length < SMALL_PAYLOAD) {
                  visitor.accept(row, start);
                } else {
                  read(List.of(row.id()), maxPayloadBytes).forEach(visitor);
                }
              });
    }
  }

  Optional<byte[]> payloadOf(long id) {
    return read(List.of(id), maxPayloadBytes).values().stream().findAny();
  }

  /** Returns false if the row has changed. */
  boolean blank(Stored row, String status) {
    return shop.inTransaction(
            now ->
                update(RowErasureSql.BLANK, row)
                    .param("newStatus", status)
                    .param("error", ERASED)
                    .param(
                        "number",
                        Ascii.escape(row.report().orderNumber(), Row.ORDER_NUMBER_LENGTH),
                        Types.VARCHAR)
                    .param("due", row.isDone() ? row.dueAt() : status.equals("done") ? now : 0)
                    .update())
        > 0;
  }

  /** Returns false if the row has changed. */
  boolean readdress(Stored row, EmailAddress former, EmailAddress current, ErasedAddress erased) {
    return read(List.of(row.id()), maxPayloadBytes).values().stream()
        .map(
            payload -> Ascii.escape(new PayloadAddresses(payload).replace(former, current, erased)))
        .allMatch(
            text ->
                shop.inTransaction(
                    _ -> update(RowErasureSql.REWRITE, row).param("payload", text).update() > 0));
  }

  private JdbcClient.StatementSpec update(String sql, Stored row) {
    return shop.sql(sql).param("id", row.id()).param("status", row.status());
  }

  private List<Long> idsAfter(long id) {
    return shop.inTransaction(
        _ -> ShopConnection.ids(shop.sql(RowErasureSql.NEXT_IDS).param("after", id)));
  }

  private Map<Stored, byte[]> read(List<Long> ids, int bytes) {
    try {
      return shop.inTransaction(_ -> query(ShopOutboxSql.READ, ids, bytes));
    } catch (DataAccessException failure) {
      if (Fault.sqlCauses(failure).stream().noneMatch(Fault::isCausedByData)) {
        throw failure;
      }
      if (ids.size() == 1) {
        return shop.inTransaction(_ -> query(RowErasureSql.READ_UNCONVERTED, ids, bytes));
      }
      Map<Stored, byte[]> rows = new LinkedHashMap<>();
      ids.forEach(id -> rows.putAll(read(List.of(id), bytes)));
      return rows;
    }
  }

  private Map<Stored, byte[]> query(String sql, List<Long> ids, int bytes) {
    Map<Stored, byte[]> rows = new LinkedHashMap<>();
    shop.sql(sql + " order by id")
        .param("ids", ids)
        .param("bytes", bytes)
        .query(
            row -> {
              byte[] payload = row.getBytes("payload");
              if (payload != null) {
                rows.put(stored(row, payload), payload);
              }
            });
    return rows;
  }

  private static Stored stored(ResultSet row, byte[] payload) throws SQLException {
    String type = new String(Objects.requireNonNullElse(row.getBytes("type"), new byte[0]), UTF_8);
    return new Stored(
        row.getLong("id"),
        row.getLong("created_ms"),
        row.getLong("due_ms"),
        row.getString("status").toLowerCase(Locale.ROOT),
        Report.ofRow(Reports.nameOf(type), payload));
  }
}
