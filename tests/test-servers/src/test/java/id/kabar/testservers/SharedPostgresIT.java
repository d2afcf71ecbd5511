package id.kabar.testservers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedPostgresIT {

  private static final String SESSION = "select pg_backend_pid()";

  private final TestPostgres postgres = TestPostgres.shared();

  @Test
  void everyFreshDatabaseIsEmptyAndOwnedByItsService() {
    Database first = postgres.freshDatabase("orders", "order_service");
    first.execute("create table mine (id int)");

    Database second = postgres.freshDatabase("orders", "order_service");

    assertThat(second.texts("select count(*) from pg_tables where schemaname = 'public'"))
        .containsExactly("0");
    assertThat(second.texts("select current_user")).containsExactly("order_service");
  }

  @Test
  void servicesHaveOnlyThePrivilegesOfAManagedServer() {
    Database orders = postgres.freshDatabase("orders", "order_service");

    assertThatThrownBy(() -> orders.execute("select pg_current_wal_insert_lsn()"))
        .hasStackTraceContaining("permission denied");
    assertThatThrownBy(() -> orders.execute("drop schema public"))
        .hasStackTraceContaining("must be owner");
  }

  @Test
  void copyHasTheDataOfItsOriginalButNotLaterChanges() {
    Database original = postgres.freshDatabase("orders", "order_service");
    original.execute("create table mine as select 1 as id");

    Database copy = postgres.copyOf(original);
    original.execute("delete from mine");

    assertThat(copy.texts("select id from mine")).containsExactly("1");
  }

  @Test
  void statementsShareASessionUntilTheServerEndsIt() {
    Database orders = postgres.freshDatabase("orders", "order_service");
    String session = orders.texts(SESSION).getFirst();
    assertThat(orders.texts(SESSION)).containsExactly(session);

    postgres.admin().execute("select pg_terminate_backend(" + session + ", 60000)");

    assertThat(orders.texts(SESSION)).hasSize(1).doesNotContain(session);
  }

  @Test
  void leastRecentlyUsedSessionIsClosed() {
    Database admin = postgres.admin();
    String url = admin.jdbcUrl().replaceFirst("\\?.*", "") + "?ApplicationName=";
    List<String> sessions =
        IntStream.rangeClosed(0, ReusedConnections.MAX_IDLE)
            .mapToObj(number -> new Database(url + number, admin.user(), admin.password()))
            .map(database -> database.texts(SESSION).getFirst())
            .toList();

    await()
        .untilAsserted(
            () ->
                assertThat(admin.texts("select pid from pg_stat_activity"))
                    .doesNotContain(sessions.getFirst())
                    .contains(sessions.getLast()));
  }

  @Test
  void textIsFoundInColumnsOfAnyType() {
    Database orders = postgres.freshDatabase("orders", "order_service");
    orders.execute(
        """
        create table one (name text, other text, file bytea);
        create table two (document jsonb);
        insert into one values ('Ani', 'Budi', null), ('ani', null, 'to ANI');
        insert into two values ('{"to": "Ani"}')
        """);

    assertThat(orders.columnsWith("ani"))
        .containsExactlyInAnyOrder("one.name", "one.file", "two.document");
  }

  @Test
  void aWrongPasswordIsRefused() {
    Database orders = postgres.freshDatabase("orders", "order_service");

    assertThatThrownBy(() -> new Database(orders.jdbcUrl(), orders.user(), "guess").connect())
        .hasMessageContaining("password authentication failed");
  }

  @Test
  void everyCommitIsSyncedAsInProduction() {
    assertThat(postgres.admin().texts("show fsync")).containsExactly("on");
    assertThat(postgres.admin().texts("show synchronous_commit")).containsExactly("on");
    assertThat(postgres.admin().texts("show server_version_num").getFirst()).startsWith("18");
  }
}
