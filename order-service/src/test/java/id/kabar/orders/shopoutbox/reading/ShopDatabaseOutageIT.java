package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The whole service, started while the shop's database accepts no connection. */
@Tag("slow")
@WholeService
@DirtiesContext
class ShopDatabaseOutageIT {

  private static final Database ADMIN = TestPostgres.shared().admin();
  private static final Database SHOP =
      TestPostgres.shared().freshDatabase("closed_shop", "order_service");

  @Autowired Shop api;

  @DynamicPropertySource
  static void closedDatabase(DynamicPropertyRegistry settings) {
    limitConnections(0);
    settings.add("orders.shop-outbox.url", SHOP::jdbcUrl);
    settings.add("orders.shop-outbox.username", SHOP::user);
    settings.add("orders.shop-outbox.password", SHOP::password);
  }

  @AfterEach
  void deleteTheRestore() {
    api.sql().execute("delete from outbox_audit where action like '%restore'");
  }

  @Test
  void serviceStaysHealthyNamesTheCauseAndCatchesUp() throws IOException {
    awaitComponent("UNAVAILABLE");
    assertThat(api.manage("/actuator/health").text("status")).isEqualTo("UP");
    assertThat(api.manage("/actuator/health/readiness").status()).isEqualTo(200);
    assertThat(api.pay(api.placeOrder()).status()).isEqualTo(200);
    assertThat(api.get("/diagnostics", Shop.operator()).body())
        .contains("The shop's database is unavailable", "too many connections");
    api.sql()
        .update(
            "insert into outbox_audit (operator, action, selected, count) values ('test', 'restore', '2026-01-01T00:00Z', 0)");
    var tooEarly = api.post("/shop-outbox/accept-restore", "", Shop.operator());
    assertThat(tooEarly.status()).isEqualTo(503);
    assertThat(tooEarly.text("detail")).contains("has not compared", "kabar doctor");

    limitConnections(-1);
    awaitComponent("TABLE_MISSING");
    SHOP.execute(Files.readString(Path.of("../examples/sql/postgresql.sql")));
    SHOP.execute(
        "insert into kabar_outbox (type, payload) values ('payment', '%s')"
            .formatted(ShopOutboxContract.PAID.replace("#", UUID.randomUUID().toString())));

    await().until(() -> SHOP.texts("select status from kabar_outbox").equals(List.of("done")));
    awaitComponent("UP");
    assertThat(api.post("/shop-outbox/accept-restore", "", Shop.operator()).status())
        .isEqualTo(200);
    assertThat(SHOP.texts("select tablename from pg_tables where schemaname = 'public'"))
        .containsExactly("kabar_outbox");
  }

  private void awaitComponent(String status) {
    await()
        .untilAsserted(
            () ->
                assertThat(api.manage("/actuator/health").text("components/shopOutbox/status"))
                    .isEqualTo(status));
  }

  private static void limitConnections(int limit) {
    String name = SHOP.jdbcUrl().replaceFirst(".*/(\\w+).*", "$1");
    ADMIN.execute("alter database " + name + " connection limit " + limit);
  }
}
