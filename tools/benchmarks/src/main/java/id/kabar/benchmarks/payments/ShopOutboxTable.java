package id.kabar.benchmarks.payments;

import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.Provisioning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.Callable;

/** The shop's outbox, in its own database on the server of Kabar's databases. */
final class ShopOutboxTable {

  /** Kabar's role in the shop's database; its password is the same. */
  static final String READER = "shop_reader";

  private static final String DATABASE = "benchmark_shop";

  /** The payload that orders.lua posts to /payments. */
  private static final String INSERT_PAYMENTS =
      """
      insert into kabar_outbox (type, payload)
      select 'payment',
        format('{"orderNumber":"%s-%s","customerEmail":"customer%s@example.com","totalAmount":15000000}', ?, n, n)
      from generate_series(1, ?) n
      """;

  private static final String COPY_PROCESSED_ROW =
      """
      insert into kabar_outbox (type, payload, status, order_number, processed_at, due_ms)
      select type, payload, status, order_number || '-' || n, processed_at, due_ms
      from (select * from kabar_outbox where status = 'done' limit 1) processed, generate_series(1, ?) n
      """;

  private static final String SWAP_TABLES =
      """
      alter table public.kabar_outbox set schema %s;
      alter table %s.kabar_outbox set schema public
      """;

  private final PostgresServer postgres;

  ShopOutboxTable(PostgresServer postgres) {
    this.postgres = postgres;
  }

  /** Creates the table and an empty copy, and returns order-service's settings for reading it. */
  Map<String, Object> create(Path checkout) throws SQLException, IOException {
    try (Connection superuser = postgres.connect("postgres")) {
      Provisioning.database(superuser, DATABASE, PostgresServer.SUPERUSER);
    }
    execute(
        """
        create role %1$s login password '%1$s';
        grant connect on database %2$s to %1$s;
        alter default privileges grant select, insert, update, delete on tables to %1$s;
        create schema unused;
        create schema used
        """
            .formatted(READER, DATABASE));
    String script = Files.readString(checkout.resolve("examples/sql/postgresql.sql"));
    execute("set search_path = unused;\n" + script);
    execute(script);
    return Map.of(
        "ORDERS_SHOP_OUTBOX_URL", postgres.jdbcUrl(DATABASE),
        "ORDERS_SHOP_OUTBOX_USERNAME", READER,
        "ORDERS_SHOP_OUTBOX_PASSWORD", READER);
  }

  Connection connect() throws SQLException {
    return postgres.connect(DATABASE);
  }

  /** Commits payments together; their order numbers are {@code prefix-1} and so on. */
  static void insertPayments(Connection shop, String prefix, int count) throws SQLException {
    try (PreparedStatement insert = shop.prepareStatement(INSERT_PAYMENTS)) {
      insert.setString(1, prefix);
      insert.setInt(2, count);
      insert.execute();
    }
  }

  /** Waits until no row is waiting; fails if Kabar rejected one. */
  void awaitProcessed() {
    Shop.await("the rows of the shop's outbox", () -> !hasRows("waiting"));
    if (hasRows("failed")) {
      throw new IllegalStateException("Kabar rejected a row of the shop's outbox");
    }
  }

  /** Adds copies of a row that Kabar has processed, and vacuums as autovacuum would have. */
  void addProcessedRows(int count) throws SQLException {
    try (Connection shop = connect();
        PreparedStatement copy = shop.prepareStatement(COPY_PROCESSED_ROW)) {
      copy.setInt(1, count);
      if (copy.executeUpdate() != count) {
        throw new IllegalStateException("The shop's outbox has no processed row to copy");
      }
    }
    execute("vacuum analyze kabar_outbox");
  }

  /** Lets order-service read the empty table during a measurement. */
  <T> T whileEmpty(Callable<T> measurement) throws Exception {
    execute(SWAP_TABLES.formatted("used", "unused"));
    try {
      return measurement.call();
    } finally {
      execute(SWAP_TABLES.formatted("unused", "used"));
    }
  }

  private boolean hasRows(String status) {
    try (Connection shop = connect();
        PreparedStatement query =
            shop.prepareStatement(
                "select 1 from kabar_outbox where status = ? order by due_ms, id limit 1")) {
      query.setString(1, status);
      try (ResultSet rows = query.executeQuery()) {
        return rows.next();
      }
    } catch (SQLException e) {
      throw new IllegalStateException("Failed to query " + DATABASE, e);
    }
  }

  private void execute(String sql) throws SQLException {
    try (Connection shop = connect();
        Statement statement = shop.createStatement()) {
      statement.execute(sql);
    }
  }
}
