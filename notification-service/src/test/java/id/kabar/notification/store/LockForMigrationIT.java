package id.kabar.notification.store;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A migration gets its lock without stopping the instances that use the table. */
@Tag("slow")
@Tag("sql")
class LockForMigrationIT {

  private final Database database = GivenStore.migratedDatabase();

  @AutoClose private final GivenStore migration = new GivenStore(database);
  @AutoClose private final GivenStore reader = new GivenStore(database);
  @AutoClose private final GivenStore instance = new GivenStore(database);

  @Test
  void excludesVacuumsButNoStatementsWhileItWaitsForATransaction() {
    reader.run("begin");
    reader.texts("select 1 from inbox");
    migration.run("begin");
    CompletableFuture<Void> locked =
        runAsync(() -> migration.run("call lock_for_migration('inbox')"));

    await().until(() -> grantedLocks().contains("ShareUpdateExclusiveLock"));
    assertThat(instance.enqueue(GivenStore.receipt())).isOne();
    assertThat(locked).isNotDone();

    reader.run("commit");
    locked.join();
    assertThat(grantedLocks()).contains("AccessExclusiveLock");
    assertThat(migration.texts("show lock_timeout")).containsExactly("0");
  }

  @Test
  void releasesOneTableWhileItWaitsForAnother() {
    reader.run("begin");
    reader.texts("select 1 from provider");
    migration.run("begin");
    CompletableFuture<Void> locked =
        runAsync(() -> migration.run("call lock_for_migration('inbox', 'provider')"));
    await()
        .pollInterval(Duration.ofMillis(10))
        .until(() -> grantedLocks().contains("AccessExclusiveLock"));

    reader.run("set local statement_timeout = '10s'");
    assertThat(reader.texts("select count(*) from inbox")).containsExactly("0");

    reader.run("commit");
    locked.join();
  }

  @Test
  void makesPostgresCancelARunningAutovacuum() {
    TestPostgres postgres = TestPostgres.isolated();
    Database own = postgres.freshDatabase("vacuumed", "notification_service");
    Flyway.configure().dataSource(own.jdbcUrl(), own.user(), own.password()).load().migrate();
    try (var store = new GivenStore(own)) {
      store.run( // its autovacuum takes minutes
          """
          create table slow with (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1)
          as select generate_series(1, 500000)
          """);
      store.texts("select pg_stat_force_next_flush()");
      postgres.admin().execute("alter system set autovacuum = on");
      postgres.admin().execute("alter system set autovacuum_naptime = 1");
      postgres.admin().execute("select pg_reload_conf()");
      String locks = "select mode from pg_locks where relation = 'slow'::regclass";
      await().until(() -> store.texts(locks).contains("ShareUpdateExclusiveLock"));

      store.run("begin; set local statement_timeout = '15s'; call lock_for_migration('slow')");

      assertThat(store.texts(locks)).contains("AccessExclusiveLock");
    } finally {
      postgres.stop();
    }
  }

  private List<String> grantedLocks() {
    return instance.texts(
        """
        select mode from pg_locks join pg_database d on d.oid = database
        where granted and relation = 'inbox'::regclass and datname = current_database()
        """);
  }
}
