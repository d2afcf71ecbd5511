package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.testservers.Database;
import id.kabar.testservers.PgBouncer;
import id.kabar.testservers.TestPostgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** The service with its database behind a real PgBouncer; needs Debian's package pgbouncer. */
@Tag("slow")
class PgBouncerIT {

  @Test
  void behindAPoolOfTransactionsEveryOrderIsPaidAndTheBellRings() throws Exception {
    Database database = TestPostgres.shared().freshDatabase("pooled", "order_service");
    try (PgBouncer bouncer = PgBouncer.start(database, "transaction");
        ConfigurableApplicationContext service = Shop.start(bouncer.database());
        Shop shop = new Shop(service.getEnvironment(), database)) {
      for (int round = 0; round < 20; round++) {
        assertThat(Shop.atOnce(10, () -> shop.pay(shop.placeOrder())))
            .extracting(Shop.Response::status)
            .containsOnly(200);
      }

      await()
          .untilAsserted(
              () ->
                  assertThat(shop.manage("/actuator/prometheus").body())
                      .containsPattern("outbox_doorbell_rings_total [1-9]")
                      .containsPattern("outbox_doorbell_losses_total 0"));
    }
  }
}
