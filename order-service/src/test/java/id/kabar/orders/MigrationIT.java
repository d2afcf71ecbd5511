package id.kabar.orders;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.values.customer.CustomerSql;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With {@code -Dkabar.prove=true} the replicas start together twenty times, else once. */
@Tag("sql")
class MigrationIT {

  private static final int ROUNDS = Boolean.getBoolean("kabar.prove") ? 20 : 1;

  @Test
  void fiveReplicasStartingTogetherOnAnEmptyDatabaseMigrateItOnce() throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      Database empty = TestPostgres.shared().freshDatabase("replicas", "order_service");
      int migrated = 0;

      try (ExecutorService replicas = Executors.newFixedThreadPool(5)) {
        Callable<Integer> start = () -> migrate(empty, "outbox_relay");
        for (Future<Integer> replica : replicas.invokeAll(Collections.nCopies(5, start))) {
          migrated += replica.get();
        }
      }

      assertThat(migrated)
          .isPositive()
          .isEqualTo(flyway(empty, "outbox_relay").load().info().all().length);
    }
  }

  @Test
  void withoutTheRelaysRoleItSaysWhatToDo() {
    Database empty = TestPostgres.shared().freshDatabase("norelay", "order_service");

    assertThatException()
        .isThrownBy(() -> migrate(empty, "nobody_knows"))
        .withMessageContaining("Create it before order-service migrates");
  }

  @Test
  void domainsOfOlderOrdersGetTheFormThatIsSearchedFor() {
    Database database = TestPostgres.shared().freshDatabase("domains", "order_service");
    flyway(database, "outbox_relay").target("13").load().migrate();
    database.execute(
        """
        insert into orders (id, customer_email, total_amount, currency, status, created_at, version)
        select gen_random_uuid(), email, 1, 'IDR', 'PENDING', now(), 0
        from unnest(array[U&'Zoe\\0308@mu\\0308ller.example', U&'ani@\\FF45xample.com']) email
        """);

    migrate(database, "outbox_relay");

    assertThat(database.texts("select customer_email from orders order by 1 desc"))
        .containsExactly("ani@example.com", "Zoe\u0308@m\u00fcller.example");
  }

  @Test
  void existingOrdersAreFoundByAddressThroughIndexes() {
    Database database = TestPostgres.shared().freshDatabase("search", "order_service");
    flyway(database, "outbox_relay").target("30").load().migrate();
    database.execute(
        """
        insert into orders (id, customer_email, total_amount, currency, status, created_at, version)
        select gen_random_uuid(), 'customer' || n || '@example.com', 1, 'IDR', 'PENDING', now(), 0
        from generate_series(1, 3000) n
        """);

    migrate(database, "outbox_relay");

    String condition =
        CustomerSql.HAS_ADDRESS
            .replace(":spellings", "'ani@example.com'")
            .replace(":pattern", "'[aA]ni@example'");
    assertThat(String.join("\n", database.texts("explain select * from orders where " + condition)))
        .contains("orders_of_customer", "orders_with_international_address");
  }

  @Test
  void erasuresOfAnOlderVersionAreListedWithTheirEventsBeforeAndAfterTheMigration() {
    Database database = TestPostgres.shared().freshDatabase("erased", "order_service");
    flyway(database, "outbox_relay").target("50").load().migrate();
    database.execute(
        """
        insert into orders (id, customer_email, total_amount, currency, status, created_at, version, last_event_id)
        select gen_random_uuid(), 'ani@example.com', amount, 'IDR', 'PENDING', now(), 0, gen_random_uuid()
        from generate_series(1, 3) amount
        """);
    String erase =
        "update orders set customer_email = 'erased@kabar.invalid' where total_amount = ";

    database.execute(erase + 1);
    migrate(database, "outbox_relay");
    database.execute(erase + 2);

    assertThat(
            database.texts(
                """
                select total_amount || ' ' || (event_ids = array[last_event_id])
                from erased_order join orders on id = order_id
                """))
        .containsExactlyInAnyOrder("1 true", "2 true");
  }

  @Test
  @Tag("slow")
  void lockIsGrantedWhileTheLastReleaseBuildsAnIndexOnItsTable() throws SQLException {
    Database database = TestPostgres.shared().freshDatabase("building", "order_service");
    flyway(database, "outbox_relay").target("380").load().migrate();
    try (Connection older = database.connect();
        Statement snapshot = older.createStatement()) {
      // The build waits for this snapshot, as it would for the migration's own.
      older.setAutoCommit(false);
      older.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      snapshot.execute("select");
      var build =
          runAsync(
              () -> database.execute("create index concurrently on address_correction (caller)"));
      await()
          .until(
              () ->
                  database
                      .texts(
                          "select phase from pg_stat_progress_create_index where datname = current_database()")
                      .contains("waiting for old snapshots"));

      assertThat(runAsync(() -> migrate(database, "outbox_relay"), Thread::startVirtualThread))
          .succeedsWithin(Duration.ofSeconds(30));

      assertThat(build).failsWithin(Duration.ofSeconds(30));
    }
    assertThat(database.texts("select indexname from pg_indexes where schemaname = 'public'"))
        .isNotEmpty()
        .doesNotContain("address_correction_by_time");
  }

  @Test
  @Tag("slow")
  void logOfAddressChangesBeginsWithTheEarlierOnesInTheOrderOfTheirTimes() {
    Database database = TestPostgres.shared().freshDatabase("changes", "order_service");
    flyway(database, "outbox_relay").target("340").load().migrate();
    database.execute(
        """
        insert into orders (id, customer_email, total_amount, currency, status, created_at, version)
        select gen_random_uuid(), 'ani@example.com', amount, 'IDR', 'PENDING', now(), 0 from generate_series(1, 3) amount;
        insert into address_correction (order_id, corrected_at) select id, '2001-01-01Z' from orders where total_amount < 3;
        insert into address_confirmation select id, '2001-01-04Z', null, '{}' from orders where total_amount = 2;
        insert into erased_order select id, '{}', '2001-01-02Z' from orders where total_amount = 3;
        insert into rejected_report (kind, order_number, problem, last_at)
        values ('correction', 'A', '{}', '2001-01-03Z'), ('payment', 'B', '{}', '2001-01-03Z')
        """);

    migrate(database, "outbox_relay");
    database.execute(
        "insert into erased_order select id, '{}', 'epoch' from orders where total_amount = 1");

    assertThat(
            database.texts(
                """
                select concat_ws(' ', c.kind, total_amount, r.order_number)
                from address_change c left join orders o on o.id = c.order_id left join rejected_report r on r.id = report_id
                order by position
                """))
        .containsExactly(
            "CORRECTION 1", "ERASURE 3", "REJECTED_CORRECTION A", "CORRECTION 2", "ERASURE 1");
  }

  private static int migrate(Database database, String relayRole) {
    return flyway(database, relayRole).load().migrate().migrationsExecuted;
  }

  private static FluentConfiguration flyway(Database database, String relayRole) {
    return Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .placeholders(Map.of("relay_role", relayRole));
  }
}
