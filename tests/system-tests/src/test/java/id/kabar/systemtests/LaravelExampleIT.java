package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import id.kabar.systemtests.Script.Run;
import id.kabar.testservers.MySqlServer;
import id.kabar.testservers.MySqlServer.Product;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** examples/laravel on the real framework and MariaDB. */
@ExtendWith(RunningKabar.class)
@ConnectsAShop
@Tag("slow")
class LaravelExampleIT {

  @BeforeAll
  static void requireLaravel() {
    LaravelShop.requireInstalled();
  }

  @Test
  void sendsOneEmailPerCommitAndNonePerRollbackDespiteKills(Kabar kabar) {
    try (MySqlServer server = MySqlServer.start(Product.MARIADB)) {
      LaravelShop shop = LaravelShop.migrated(server);
      List<OrderEmail> emails = new ShopCrashRun(kabar, shop).verify(30);

      assertThat(emails)
          .as("the orders are as varied as intended")
          .anyMatch(email -> email.amount().startsWith("¥"))
          .anyMatch(email -> email.amount().startsWith("€"))
          .anyMatch(email -> email.amount().startsWith("KWD"))
          .anyMatch(email -> email.name().endsWith("🌸"));
      assertReceiptsShowItems(kabar, shop.database());
    }
  }

  /** Kabar checks the sum of the parts, so without a rounding line their amounts are right too. */
  private static void assertReceiptsShowItems(Kabar kabar, ExampleDatabase database) {
    record Item(String customerEmail, String name, int quantity) {}
    List<Item> items =
        database
            .sql(
                "select customer_email, name, quantity from order_items join orders on orders.id = order_id where paid_at is not null")
            .query(Item.class)
            .list();
    assertThat(items).isNotEmpty();
    for (Item item : items) {
      assertThat(kabar.provider().messagesFor(item.customerEmail()))
          .filteredOn(message -> OrderEmail.of(message).kind() == OrderEmail.Kind.RECEIPT)
          .singleElement()
          .extracting(message -> message.required("text").asString(), as(STRING))
          .contains(item.name() + "\n  " + item.quantity() + " x ")
          .doesNotContain("Rounding");
    }
  }

  @Test
  void migratesAndReportsOnSqlite(@TempDir Path folder) throws Exception {
    String url = "sqlite:///" + Files.createFile(folder.resolve("shop.sqlite"));

    for (String script : List.of("migrate.php", "shop.php")) {
      Run run =
          Script.run(Map.of("SHOP_SEED", "1", "SHOP_ORDERS", "3"), LaravelShop.php(script, url));
      assertThat(run.code()).as(run.output()).isZero();
    }
  }
}
