package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.testservers.TestPostgres;

/**
 * PostgreSQL is away as long as this is open. The service's requests wait for it a quarter of a
 * second meanwhile.
 */
final class Outage implements AutoCloseable {

  private static final long SHORTEST = 250;

  private final HikariDataSource pool;
  private final long usual;

  Outage(HikariDataSource pool) {
    this.pool = pool;
    this.usual = pool.getConnectionTimeout();
    shortenTimeout(pool);
    TestPostgres.shared().stop();
  }

  /** Returns when the pool's housekeeping has applied the new timeout. */
  static void shortenTimeout(HikariDataSource pool) {
    pool.getHikariConfigMXBean().setConnectionTimeout(SHORTEST);
    await()
        .untilAsserted(
            () ->
                assertThat(pool.getHikariPoolMXBean())
                    .hasFieldOrPropertyWithValue("connectionTimeout", SHORTEST));
  }

  @Override
  public void close() {
    TestPostgres.shared().start();
    pool.getHikariConfigMXBean().setConnectionTimeout(usual);
  }
}
