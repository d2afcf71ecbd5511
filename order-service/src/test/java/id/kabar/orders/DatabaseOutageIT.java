package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.orders.Shop.Response;
import id.kabar.testservers.Database;
import id.kabar.testservers.HeldPool;
import id.kabar.testservers.TestPostgres;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

@WholeService
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class DatabaseOutageIT {

  @Autowired Shop shop;
  @Autowired HikariDataSource pool;

  @Test
  void whilePostgresIsAwayClientsAreAskedToComeBackAndThenItWorksByItself() {
    String id = shop.placeOrder();
    try (Outage _ = new Outage(pool)) {
      List<Response> answers =
          List.of(
              shop.pay(id),
              shop.pay(id, "Idempotency-Key", "in-the-outage"),
              shop.post("/orders", Shop.ORDER),
              shop.get("/orders/" + id),
              shop.get("/orders"));

      assertThat(answers)
          .allSatisfy(
              answer -> {
                assertThat(answer.status()).isEqualTo(503);
                assertThat(answer.header("Content-Type")).contains("application/problem+json");
                assertThat(answer.header("Retry-After")).contains("2");
                assertThat(answer.type()).isEqualTo("database-unavailable");
                assertThat(answer.text("detail")).startsWith("The database did not respond");
              });
      assertThat(shop.manage("/actuator/health/liveness").status()).isEqualTo(200);
      assertThat(shop.manage("/actuator/health/readiness").status()).isEqualTo(503);
    }

    await()
        .atMost(Duration.ofSeconds(10))
        .untilAsserted(() -> assertThat(shop.get("/orders/" + id).status()).isEqualTo(200));
    assertThat(shop.statusOf(id)).isEqualTo("PENDING");
    assertThat(shop.eventsOf(id)).isZero();
    assertThat(shop.pay(id, "Idempotency-Key", "in-the-outage").status()).isEqualTo(200);
    assertThat(shop.eventsOf(id)).isEqualTo(1);
    await()
        .untilAsserted(
            () -> assertThat(shop.manage("/actuator/health/readiness").status()).isEqualTo(200));
  }

  @Test
  void busyPoolIsNotReportedAsAnOutage(CapturedOutput output) throws SQLException {
    String id = shop.placeOrder();
    long usual = pool.getConnectionTimeout();
    try (HeldPool _ = new HeldPool(pool, pool.getMaximumPoolSize())) {
      Outage.shortenTimeout(pool);

      assertThat(
              List.of(
                  shop.pay(id),
                  shop.pay(id, "Idempotency-Key", "busy-pool"),
                  shop.post("/orders", Shop.ORDER),
                  shop.get("/orders")))
          .allSatisfy(
              response -> {
                assertThat(response.status()).isEqualTo(503);
                assertThat(response.header("Retry-After")).contains("2");
                assertThat(response.type()).isEqualTo("database-unavailable");
                assertThat(response.text("title")).isEqualTo("The database is not available");
                assertThat(response.text("detail")).startsWith("No database connection was free");
              });
      assertThat(output)
          .contains("No database connection was free")
          .doesNotContain("The database is not available");
    } finally {
      pool.setConnectionTimeout(usual);
    }
    assertThat(shop.pay(id, "Idempotency-Key", "busy-pool").status()).isEqualTo(200);
  }

  @Test
  void itStartsBeforeItsDatabaseAndWaitsForIt(CapturedOutput output) throws Exception {
    Database late = TestPostgres.shared().freshDatabase("late", "order_service");
    CompletableFuture<ConfigurableApplicationContext> starting;
    try (Outage _ = new Outage(pool)) {
      starting = CompletableFuture.supplyAsync(() -> Shop.start(late));
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> output.getAll().contains("Retrying in 1 sec"));
      assertThat(starting).isNotDone();
    }

    try (ConfigurableApplicationContext started = starting.get(60, TimeUnit.SECONDS)) {
      assertThat(started.isRunning()).isTrue();
    }
  }

  @Test
  void readOnlyDatabaseIsNamedAsTheCauseUntilItAcceptsWrites() throws SQLException {
    String id = shop.placeOrder();
    String alter =
        "alter database " + shop.database().texts("select current_database()").getFirst();
    try {
      // A connection that is still being opened would escape the eviction, and stay writable.
      try (HeldPool _ = new HeldPool(pool, pool.getMaximumPoolSize())) {
        TestPostgres.shared().admin().execute(alter + " set default_transaction_read_only = on");
        pool.getHikariPoolMXBean().softEvictConnections();
      }

      assertThat(
              List.of(
                  shop.post("/orders", Shop.ORDER),
                  shop.pay(id),
                  shop.post("/orders", Shop.ORDER, "Idempotency-Key", "read-only")))
          .allSatisfy(
              response -> {
                assertThat(response.status()).isEqualTo(503);
                assertThat(response.text("detail")).contains("read-only");
              });
      assertThat(shop.manage("/actuator/health/readiness").status()).isEqualTo(503);
    } finally {
      TestPostgres.shared().admin().execute(alter + " reset default_transaction_read_only");
    }

    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> shop.manage("/actuator/health/readiness").status() == 200);
    assertThat(shop.pay(id).status()).isEqualTo(200);
  }
}
