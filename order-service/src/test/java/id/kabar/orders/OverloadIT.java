package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.orders.Shop.Response;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@WholeService
class OverloadIT {

  private static final int LIMIT = 100; // of orders.api.max-requests
  private static final int MORE = 20;

  @Autowired Shop shop;
  @Autowired HikariDataSource pool;

  private long usual;

  @BeforeEach
  void letRequestsWaitForTheDatabase() {
    usual = pool.getConnectionTimeout();
    pool.getHikariConfigMXBean().setConnectionTimeout(60_000);
  }

  @AfterEach
  void asUsual() {
    pool.getHikariConfigMXBean().setConnectionTimeout(usual);
  }

  @Test
  void whatCannotBeTakenSoonIsRefusedAtOnceAndTheRestIsTaken() throws Exception {
    String id = shop.placeOrder();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      List<CompletableFuture<Response>> all;
      try (Connection busy = shop.database().connect();
          Statement statement = busy.createStatement()) {
        busy.setAutoCommit(false);
        statement.execute("lock table orders");
        all =
            IntStream.range(0, LIMIT + MORE)
                .mapToObj(
                    _ -> CompletableFuture.supplyAsync(() -> shop.get("/orders/" + id), clients))
                .toList();

        // While the others still wait.
        await().until(() -> all.stream().filter(CompletableFuture::isDone).count() >= MORE);
        assertThat(all.stream().filter(CompletableFuture::isDone).map(CompletableFuture::join))
            .allSatisfy(
                answer -> {
                  assertThat(answer.status()).isEqualTo(503);
                  assertThat(answer.type()).isEqualTo("overloaded");
                  assertThat(answer.header("Retry-After")).contains("1");
                });
        assertThat(shop.manage("/actuator/health/liveness").status()).isEqualTo(200);
      }

      List<Response> answers = all.stream().map(CompletableFuture::join).toList();
      assertThat(answers.stream().filter(answer -> answer.status() == 503)).hasSize(MORE);
      assertThat(answers.stream().filter(answer -> answer.status() == 200)).hasSize(LIMIT);
    }
    assertThat(shop.get("/orders/" + id).status()).isEqualTo(200);
  }
}
