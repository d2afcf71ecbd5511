package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.orders.outbox.Outbox;
import id.kabar.support.logging.Story;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@WholeService
@ExtendWith(OutputCaptureExtension.class)
class LogsIT {

  private static final String SEEDED = "seeded.address";

  @Autowired Shop shop;
  @Autowired HikariDataSource pool;
  @Autowired LoggingSystem logging;

  @BeforeEach
  void logEachEvent() {
    logging.setLogLevel(Story.LOGGER, LogLevel.DEBUG);
  }

  @AfterEach
  void resetLogLevel() {
    logging.setLogLevel(Story.LOGGER, null);
  }

  @Test
  void whateverHappensNoAddressAndNoNameIsLogged(CapturedOutput output) {
    String email = SEEDED + "@example.com";
    String order =
        """
        {"customerEmail": "%s", "customerName": "%s", "totalAmount": 1}\
        """
            .formatted(email, SEEDED);
    String id = shop.post("/orders", order).text("id");
    shop.pay(id, "Idempotency-Key", email, "baggage", "who=" + email);
    shop.pay(id);
    shop.cancel(id);
    shop.post("/orders", order.replace("}", ", \"" + email + "\": 1}"));
    shop.post("/orders", order.replace("1}", "\"" + email + "\"}"));
    shop.post("/orders", order.replace("}", ""));
    shop.get("/orders/" + email);
    shop.get("/orders?status=" + email);
    new RawClient(shop.port())
        .send("GET /orders?customer={" + email + " HTTP/1.1\nHost: localhost");
    refusedByTheDatabase(order);
    duringAnOutage(order);

    assertThat(output.getAll())
        .contains(
            "Recorded OrderPaid in the outbox [aggregate=" + id,
            "A request failed",
            "The database is not available")
        .doesNotContain(SEEDED);
  }

  @Test
  void eventIsLoggedOnlyAfterItsCommit(
      @Autowired Outbox outbox,
      @Autowired PlatformTransactionManager transactions,
      CapturedOutput output) {
    UUID id = UUID.randomUUID();
    var event = new Outbox.Event(id, "Invoice", "invoice-1", "Issued", "{}", Map.of());
    var transaction = new TransactionTemplate(transactions);

    transaction.executeWithoutResult(
        status -> {
          outbox.append(List.of(event));
          status.setRollbackOnly();
        });
    transaction.executeWithoutResult(
        _ -> {
          outbox.append(List.of(event));
          assertThat(output).doesNotContain(id.toString());
        });

    assertThat(output)
        .containsOnlyOnce("Recorded Issued in the outbox [aggregate=invoice-1 event=" + id + "]");
    shop.database().execute("delete from outbox_event where aggregate_id = 'invoice-1'");
  }

  /** PostgreSQL's message on a broken constraint quotes the whole row. */
  private void refusedByTheDatabase(String order) {
    shop.database()
        .execute("alter table orders add constraint none check (total_amount <> 1)  not valid");
    try {
      assertThat(shop.post("/orders", order).status()).isEqualTo(500);
    } finally {
      shop.database().execute("alter table orders drop constraint none");
    }
  }

  private void duringAnOutage(String order) {
    try (Outage _ = new Outage(pool)) {
      assertThat(List.of(shop.post("/orders", order), shop.get("/orders")))
          .extracting(Shop.Response::status)
          .containsOnly(503);
    }
  }
}
