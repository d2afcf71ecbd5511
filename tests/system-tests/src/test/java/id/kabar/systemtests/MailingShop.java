package id.kabar.systemtests;

import id.kabar.systemtests.OrderEmail.Kind;
import id.kabar.testservers.ExternalProgram;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A shop that writes its own receipts, with a copy to its staff, and sends them through a mailer
 * package. Odd orders have no key, so a key cannot hide a second row. Even orders have one, and
 * their webhook is handled twice.
 *
 * @param installation from {@link MailerPackages#environment}
 */
record MailingShop(
    String name, List<String> command, ExampleDatabase database, Map<String, String> installation)
    implements ExampleShop {

  static final Path PHP = LaravelShop.SOURCES.resolve("mailer");
  static final Path PYTHON = LaravelShop.SOURCES.resolveSibling("python");

  private record Order(String number, int total) {}

  static MailingShop laravel(ExampleDatabase database, Map<String, String> installation) {
    return withTables(
        "laravel", List.of(php(), PHP.resolve("shop.php").toString()), database, installation);
  }

  static MailingShop django(ExampleDatabase database, Map<String, String> installation) {
    return withTables(
        "django", List.of(python(), PYTHON.resolve("shop.py").toString()), database, installation);
  }

  private static MailingShop withTables(
      String name,
      List<String> command,
      ExampleDatabase database,
      Map<String, String> installation) {
    database.owner().execute("create table orders (number varchar(40) primary key, total int)");
    database.owner().execute("create table rollbacks (number varchar(40))");
    return new MailingShop(name + "-mail", command, database, installation);
  }

  static String php() {
    return ExternalProgram.require("php-trixie").toString();
  }

  static String python() {
    return ExternalProgram.require("python-django").toString();
  }

  String staff() {
    return name + "-staff@" + Shop.CUSTOMERS;
  }

  private String customer(Order order) {
    return name + "-" + order.total() + "@" + Shop.CUSTOMERS;
  }

  @Override
  public Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>(installation);
    environment.put("SHOP_STAFF", staff());
    return environment;
  }

  @Override
  public int progress() {
    return database.count("select count(*) from orders");
  }

  @Override
  public List<OrderEmail> committed() {
    return database.sql("select * from orders").query(Order.class).list().stream()
        .flatMap(order -> Stream.of(receipt(order, customer(order)), receipt(order, staff())))
        .toList();
  }

  private static OrderEmail receipt(Order order, String to) {
    return OrderEmail.receipt(to, "Sari 🌸", order.number(), "USD", new BigDecimal(order.total()));
  }

  @Override
  public List<Kind> kinds() {
    return List.of(Kind.RECEIPT);
  }

  @Override
  public int rollbacks() {
    return database.count("select count(*) from rollbacks");
  }
}
