package id.kabar.systemtests;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import id.kabar.localstack.servers.Folders;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.testservers.Database;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The migrations keep every row and value in the databases of each released format. {@link
 * UpgradeIT} also starts the services on them.
 */
@Tag("slow")
class ReleasedDatabasesIT {

  /** V172 writes due_at instead of settled_at, and V609 and V700 drop the others. */
  private static final Map<String, String> OBSOLETE_COLUMNS =
      Map.of(
          "replay_item", "settled_at",
          "replay_job", "replayed, waits_for, due_at",
          "processed_event", "former_bodies",
          "corrected_order_state", "next_since");

  static List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/released"))) {
      return files.filter(file -> file.toString().endsWith(".tar.xz")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("archives")
  void migrationsKeepEveryRow(Path archive, @TempDir Path folder) throws IOException {
    PostgresServer server = start(archive, folder);
    try {
      assertKeepsRows(server.jdbcUrl("orders"), "order-service", "orders");
      assertKeepsRows(server.jdbcUrl("notifications"), "notification-service", "processed_event");
    } finally {
      server.stop();
    }
  }

  @Test
  void everyTableAcceptsUpdatesAndDeletesAfterAnUpgradeUnderAPublication(@TempDir Path folder)
      throws IOException {
    PostgresServer server = start(Path.of("src/test/resources/released/72706e0.tar.xz"), folder);
    try {
      Database orders = migrateUnderPublication(server.jdbcUrl("orders"), "order-service");
      Database notifications =
          migrateUnderPublication(server.jdbcUrl("notifications"), "notification-service");
      assertThat(orders.as("outbox_relay").texts("select outbox_archive_extend(30)"))
          .as("new partitions")
          .doesNotContain("0");

      assertSoftly(
          softly -> {
            for (Database database : List.of(orders, notifications)) {
              for (String change : changesOfPublishedTables(database)) {
                softly.assertThatCode(() -> database.execute(change)).doesNotThrowAnyException();
              }
            }
          });
    } finally {
      server.stop();
    }
  }

  private static Database migrateUnderPublication(String url, String service) {
    Database database = asOwner(url, service);
    database.as(PostgresServer.SUPERUSER).execute("create publication p for all tables");
    migrate(database, service);
    return database;
  }

  /** PostgreSQL checks a table's replica identity before it reads any row. */
  private static List<String> changesOfPublishedTables(Database database) {
    List<String> changes =
        database.texts(
            """
            select unnest(array[
              format('update %I.%I set %I = default where false', schemaname, tablename, attnames[1]),
              format('delete from %I.%I where false', schemaname, tablename)])
            from pg_publication_tables
            where pubname = 'p'
            """);
    assertThat(changes).contains("delete from public.flyway_schema_history where false");
    return changes;
  }

  private static PostgresServer start(Path archive, Path folder) throws IOException {
    try (InputStream content = Files.newInputStream(archive)) {
      Folders.unpack(content, folder);
    }
    var server =
        new PostgresServer(
            folder.resolve("rel/postgres"), Ports.free(), folder.resolve("postgres.log"));
    server.diesWithThisJvm();
    server.start();
    return server;
  }

  private static Database asOwner(String url, String service) {
    String role = service.replace('-', '_');
    return new Database(url, role, role);
  }

  private static void migrate(Database database, String service) {
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .locations(
            "filesystem:" + Script.CHECKOUT.resolve(service, "src/main/resources/db/migration"))
        .failOnMissingLocations(true)
        .placeholders(Map.of("relay_role", "outbox_relay"))
        .load()
        .migrate();
  }

  private static void assertKeepsRows(String url, String service, String mainTable) {
    Database database = asOwner(url, service);
    Map<String, List<String>> before = rowsByTable(database);
    assertThat(before.get(mainTable)).isNotEmpty();

    migrate(database, service);

    assertThat(before.keySet())
        .allSatisfy(
            table ->
                assertThat(missingFrom(database, table, before.get(table)))
                    .as("lost or changed rows of " + table)
                    .isEmpty());
  }

  private static Map<String, List<String>> rowsByTable(Database database) {
    return database.texts("select tablename from pg_tables where schemaname = 'public'").stream()
        .filter(table -> !table.equals("provider_report")) // heartbeats of instances; V604 drops it
        .collect(toMap(table -> table, table -> rowsOf(database, table)));
  }

  /** Without null values, which a migration may fill. */
  private static List<String> rowsOf(Database database, String table) {
    String obsolete = OBSOLETE_COLUMNS.getOrDefault(table, "");
    return database.texts(
        "select jsonb_strip_nulls(to_jsonb(t)) - '{%s}'::text[] from %s t"
            .formatted(obsolete, table));
  }

  private static List<String> missingFrom(Database database, String table, List<String> rows) {
    return database
        .client()
        .sql(
            "select old.row from unnest(?::jsonb[]) old (row) where not exists (select from %s t where to_jsonb(t) @> old.row)"
                .formatted(table))
        .param(rows.toArray(String[]::new))
        .query(String.class)
        .list();
  }
}
