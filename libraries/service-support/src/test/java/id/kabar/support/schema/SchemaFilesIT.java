package id.kabar.support.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.Database;
import id.kabar.testservers.ExternalProgram;
import id.kabar.testservers.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps each service's schema.sql equal to what its migrations create, grouped and commented. */
@Tag("slow")
class SchemaFilesIT {

  @BeforeEach
  void requirePgDump() {
    ExternalProgram.requirePostgresClient();
  }

  @ParameterizedTest
  @ValueSource(strings = {"order-service", "notification-service"})
  void schemaIsCurrentAndDescribesEveryObject(String service) throws IOException {
    Path file = Path.of("../..", service, "schema.sql");
    Path folder = Path.of("../..", service, "src/main/resources/db/migration");
    Database database = migratedDatabase(service, folder);
    Dump dump = Dump.of(database);
    Migrations migrations = Migrations.in(folder);

    Outline outline = Outline.parse(Files.readString(file)).of(dump.names(), migrations::commentOf);
    SchemaFile schema = SchemaFile.of(outline, dump, migrations.textsThatReproduce(dump, database));
    if (Boolean.getBoolean("kabar.regenerate")) {
      Files.writeString(file, schema.text());
    }

    assertThat(file)
        .as("Stale; run the command in its first lines")
        .usingCharset(UTF_8)
        .hasContent(schema.text());
    String line = "\n" + service + "/schema.sql:";
    assertThat(schema.omissions())
        .withFailMessage(
            "Edit the file, then run the command in its first lines again:%s",
            line + String.join(line, schema.omissions()))
        .isEmpty();
  }

  @Test
  void showsOnlyTheTextsThatStillDescribeTheirObjects() {
    String script =
        """
        create table t (a int, b int);
        create function kept() returns int language sql return 1;
        create or replace function kept() returns int language sql return 2;
        create function altered() returns int language sql return 1;
        alter function altered immutable;
        create view former as select a from t;
        alter view former rename to renamed;
        create view shifted as select t.*, 1 as one from t;
        create view widened as select a from (select * from (select 1 as one) o, t) s;
        alter table t add column c int;
        """;
    Database database = TestPostgres.shared().freshDatabase("texts", "order_service");
    database.execute(script);

    Map<ObjectName, String> texts =
        new Migrations(List.of(script)).textsThatReproduce(Dump.of(database), database);

    assertThat(texts.values())
        .containsExactlyInAnyOrder(
            "create function kept() returns int language sql return 2;",
            "create view renamed as select a from t;",
            "create view widened as select a from (select * from (select 1 as one) o, t) s;");
  }

  private static Database migratedDatabase(String service, Path migrations) {
    Database database = TestPostgres.shared().freshDatabase("schema", service.replace('-', '_'));
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .locations("filesystem:" + migrations)
        .placeholders(Map.of("relay_role", "outbox_relay"))
        .load()
        .migrate();
    return database;
  }
}
