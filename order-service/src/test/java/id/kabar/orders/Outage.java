package id.kabar.orders;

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
    pool.getHikariConfigMXBean().setConnectionTimeout(SHORTEST);
    TestPostgres.shared().stop();
  }

  @Override
  public void close() {
    TestPostgres.shared().start();
    pool.getHikariConfigMXBean().setConnectionTimeout(usual);
  }
}
