package id.kabar.orders.operations.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.testservers.Database;
import id.kabar.testservers.PgBouncer;
import id.kabar.testservers.TestPostgres;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag("slow")
class PendingIndexesIT {

  @Test
  void failedBuildLeavesThePoolersSessionWithItsTimeout() {
    Database database = TestPostgres.shared().freshDatabase("indexes", "order_service");
    String name = database.texts("select current_database()").getFirst();
    database.execute("alter database " + name + " set statement_timeout = '14s'");
    database.execute(
        "create view pending_index as select 'broken' as name, 'broken on missing (id)' as definition");
    try (PgBouncer bouncer = PgBouncer.start(database, "transaction");
        var pool = new HikariDataSource()) {
      pool.setJdbcUrl(bouncer.database().jdbcUrl());
      pool.setUsername(database.user());
      pool.setPassword(database.password());
      pool.setMaximumPoolSize(1);
      var noFlyway = new StaticListableBeanFactory().getBeanProvider(Flyway.class);

      assertThatThrownBy(new PendingIndexes(JdbcClient.create(pool), pool, noFlyway)::buildAll)
          .hasMessageContaining("missing");

      assertThat(bouncer.database().texts("show statement_timeout")).containsExactly("14s");
    }
  }
}
