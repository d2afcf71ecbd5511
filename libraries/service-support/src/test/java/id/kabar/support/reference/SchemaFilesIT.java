package id.kabar.support.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.regex.Matcher.quoteReplacement;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.Programs;
import id.kabar.testservers.Database;
import id.kabar.testservers.ExternalProgram;
import id.kabar.testservers.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps each service's schema.sql equal to what its migrations create. */
@Tag("slow")
class SchemaFilesIT {

  private static final String HEADER =
      """
      -- The schema that this service's migrations create, for reading; without privileges and daily partitions.
      -- Edit only the comment above each table. This command generates the rest, with pg_dump 18:
      -- ./mvnw verify -pl :service-support -am -Dit.test=SchemaFilesIT -Dfailsafe.failIfNoSpecifiedTests=false -Dkabar.regenerate=true

      """;

  private static final Pattern TABLE =
      Pattern.compile("(?m)((?:^-- .*\n)*)^CREATE TABLE public\\.(\\w+)");

  @ParameterizedTest
  @ValueSource(strings = {"order-service", "notification-service"})
  void schemaIsCurrentAndDescribesEveryTable(String service) throws IOException {
    ExternalProgram.requirePostgresClient();
    Path file = Path.of("../..", service, "schema.sql");
    Map<String, String> comments = commentsByTable(Files.readString(file));
    String schema =
        HEADER
            + TABLE
                .matcher(dump(migratedDatabase(service)))
                .replaceAll(
                    table ->
                        quoteReplacement(
                            comments.getOrDefault(table.group(2), "") + table.group()));
    if (Boolean.getBoolean("kabar.regenerate")) {
      Files.writeString(file, schema);
    }

    assertThat(file)
        .as("Stale; run the command in its first lines")
        .usingCharset(UTF_8)
        .hasContent(schema);
    assertThat(commentsByTable(schema))
        .isNotEmpty()
        .allSatisfy(
            (table, comment) ->
                assertThat(comment).as("the comment above %s in %s", table, file).isNotEmpty());
  }

  private static Map<String, String> commentsByTable(String schema) {
    Map<String, String> comments = new HashMap<>();
    TABLE.matcher(schema).results().forEach(table -> comments.put(table.group(2), table.group(1)));
    return comments;
  }

  private static Database migratedDatabase(String service) {
    Database database = TestPostgres.shared().freshDatabase("schema", service.replace('-', '_'));
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .locations("filesystem:../../" + service + "/src/main/resources/db/migration")
        .placeholders(Map.of("relay_role", "outbox_relay"))
        .load()
        .migrate();
    return database;
  }

  /** Without pg_dump's own comments and session settings, which vary with its version. */
  private static String dump(Database database) {
    String dump =
        Programs.output(
            ExternalProgram.require("pg_dump").toString(),
            "--schema-only",
            "--no-owner",
            "--no-privileges",
            "--exclude-table=flyway_schema_history",
            "--exclude-table=outbox_archive_*",
            database
                .jdbcUrl()
                .replace(
                    "jdbc:postgresql://",
                    "postgresql://" + database.user() + ":" + database.password() + "@"));
    return dump.replaceAll("(?m)^(--|SET |SELECT pg_catalog|\\\\).*$", "")
            .replaceAll("\n{3,}", "\n\n")
            .strip()
        + "\n";
  }
}
