package id.kabar.systemtests;

import id.kabar.serviceclient.Programs;
import id.kabar.testservers.Database;
import id.kabar.testservers.ExternalProgram;
import id.kabar.testservers.MySqlServer;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The shop of src/test/php, which runs examples/laravel with Debian's Laravel.
 *
 * @param url its database, as Laravel's {@code DB_URL}
 */
record LaravelShop(ExampleDatabase database, String url) implements ExampleShop {

  static final Path SOURCES = Script.CHECKOUT.resolve("tests/system-tests/src/test/php");

  /** Skips the test unless PHP finds Laravel and its drivers for MySQL and SQLite. */
  static void requireInstalled() {
    String php = ExternalProgram.require("php").toString();
    String probe =
        "require 'Illuminate/autoload.php'; exit((int) !(extension_loaded('pdo_mysql') && extension_loaded('pdo_sqlite')));";
    if (Programs.run(List.of(php, "-r", probe)).code() != 0) {
      throw ExternalProgram.missing(
          "php-laravel-framework, php-mysql or php-sqlite3 is not installed");
    }
  }

  /** Creates the shop's database with Laravel's migrator. */
  static LaravelShop migrated(MySqlServer server) {
    Database owner = server.createDatabase("shop");
    String url = "mysql://shop:shop@127.0.0.1:" + server.port() + "/shop";
    Programs.output(SOURCES, php("migrate.php", url));
    Database reader =
        server.createUser("shop", "kabar", "select, insert, update, delete on kabar_outbox");
    return new LaravelShop(new ExampleDatabase(owner, reader), url);
  }

  static List<String> php(String script, String url) {
    return List.of("php", SOURCES.resolve(script).toString(), url);
  }

  @Override
  public String name() {
    return "laravel";
  }

  @Override
  public List<String> command() {
    return php("shop.php", url);
  }

  @Override
  public Map<String, String> environment() {
    return Map.of();
  }

  @Override
  public int progress() {
    return database.count("select count(*) from orders");
  }

  @Override
  public int rollbacks() {
    return database.count("select count(*) from rollbacks");
  }

  @Override
  public List<OrderEmail> committed() {
    return Stream.of(
            database
                .sql("select * from orders where paid_at is not null")
                .query(LaravelShop::receipt),
            database
                .sql("select * from refunds join orders on orders.id = order_id")
                .query(LaravelShop::refund),
            database
                .sql("select * from shipments join orders on orders.id = order_id")
                .query(LaravelShop::shipment))
        .flatMap(query -> query.list().stream())
        .toList();
  }

  private static OrderEmail receipt(ResultSet row, int index) throws SQLException {
    return OrderEmail.receipt(
        row.getString("customer_email"),
        row.getString("customer_name"),
        row.getString("number"),
        row.getString("currency"),
        majorUnits(row, "total"));
  }

  private static OrderEmail refund(ResultSet row, int index) throws SQLException {
    return OrderEmail.refund(
        row.getString("customer_email"),
        row.getString("customer_name"),
        row.getString("number"),
        row.getString("reference"),
        row.getString("currency"),
        majorUnits(row, "amount"));
  }

  private static OrderEmail shipment(ResultSet row, int index) throws SQLException {
    return OrderEmail.shipment(
        row.getString("customer_email"),
        row.getString("customer_name"),
        row.getString("number"),
        row.getString("reference"));
  }

  private static BigDecimal majorUnits(ResultSet row, String column) throws SQLException {
    int digits = Currency.getInstance(row.getString("currency")).getDefaultFractionDigits();
    return BigDecimal.valueOf(row.getLong(column), digits);
  }
}
