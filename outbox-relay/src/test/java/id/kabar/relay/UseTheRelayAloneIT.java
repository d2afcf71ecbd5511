package id.kabar.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import id.kabar.localstack.servers.ServerProcess;
import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.publish.GivenTopic;
import id.kabar.relay.publish.GivenTopic.Message;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestKafka;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Executes docs/guides/relay-alone.md. */
@Tag("slow")
class UseTheRelayAloneIT {

  private static final Path DOCS = Path.of("../docs");

  private final String page = read(DOCS.resolve("guides/relay-alone.md"));

  @Test
  void schemaFileIsWhatTheMigrationsMake() {
    String migrations =
        GivenOutbox.MIGRATIONS.stream()
            .map(UseTheRelayAloneIT::read)
            .reduce((one, other) -> one + "\n" + other)
            .orElseThrow()
            .replace("${relay_role}", "outbox_relay");

    assertThat(withoutComments(read(DOCS.resolve("outbox-schema.sql"))))
        .isEqualTo(withoutComments(migrations));
  }

  /** Released migrations cannot change, so only the copy's comments are maintained. */
  private static List<String> withoutComments(String sql) {
    return sql.lines()
        .map(line -> line.replaceFirst("\\s*--.*", ""))
        .filter(line -> !line.isBlank())
        .toList();
  }

  /** What is shown is executed below. */
  @Test
  void javaOfThePageIsTheSamples() {
    String samples = read(Path.of("src/test/java/id/kabar/relay/InvoiceSamples.java"));

    assertThat(all("```java\n(.*?)```", page))
        .hasSize(2)
        .isEqualTo(all("// shown:\n(.*?) *// until here", samples));
  }

  @Test
  void pageDoesWhatItSays() {
    GivenOutbox shop = GivenOutbox.withoutTables();
    String address = shop.relay().jdbcUrl().substring("jdbc:postgresql://".length());
    shop.execute(read(DOCS.resolve("outbox-schema.sql")));
    shop.execute(
        statement("grant connect").replace("shop", address.replaceAll(".*/([^?]*).*", "$1")));
    GivenTopic sent = GivenTopic.absent();
    GivenTopic voided = GivenTopic.absent();
    String[] environment =
        block("properties")
            .lines()
            .map(line -> line.replace("localhost:5432/shop", address))
            .map(line -> line.replace("localhost:9092", TestKafka.shared().bootstrapServers()))
            .map(line -> line.replace("invoice.sent", sent.name()))
            .map(line -> line.replace("invoice.voided", voided.name()))
            .map(line -> line.endsWith("_PASSWORD=") ? line + shop.relay().password() : line)
            .toArray(String[]::new);
    assertThat(environment).anyMatch(line -> line.endsWith(address)).hasSize(7);
    try (ServerProcess relay = RelayProcess.of(shop, environment)) {
      relay.start();
      shop.execute("create table invoice (id text primary key, status text not null)");
      shop.execute(
          "insert into invoice select 'invoice-' || n, 'NEW' from generate_series(7, 9) n");
      shop.execute(block("sql"));
      shop.append("InvoiceVoided", "invoice-7", "{}");
      sendByJdbcClient(shop.dataSource(), "invoice-8", "{\"total\":8}");
      sendByJpa(shop.owner(), "invoice-9", "{\"total\":9}");
      shop.awaitPublished();
      assertThat(relay.isAlive()).isTrue();
    }
    assertThat(voided.ids()).hasSize(1);
    assertThat(shop.texts("select distinct status from invoice")).containsExactly("SENT");
    assertThat(sent.messages())
        .extracting(Message::key, Message::value)
        .contains(tuple("invoice-8", "{\"total\":8}"), tuple("invoice-9", "{\"total\":9}"));
    Message message =
        sent.messages().stream()
            .filter(it -> it.key().equals("invoice-7"))
            .findFirst()
            .orElseThrow();
    Map<String, String> actual = new HashMap<>(message.headers());
    actual.putAll(Map.of("topic", "invoice.sent", "key", message.key(), "value", message.value()));
    assertThat(block("text").lines().map(line -> line.split(" +", 2)))
        .hasSize(8)
        .allSatisfy(promised -> assertThat(actual).containsEntry(promised[0], promised[1]));
    assertThat(message.headers())
        .containsEntry(
            "ce_id", shop.texts("select id from outbox_archive where position = 1").getFirst())
        .containsKey("ce_time");
  }

  private static void sendByJdbcClient(DataSource source, String id, String payload) {
    new TransactionTemplate(new DataSourceTransactionManager(source))
        .executeWithoutResult(
            _ -> InvoiceSamples.sendByJdbcClient(JdbcClient.create(source), id, payload));
  }

  private static void sendByJpa(Database database, String id, String payload) {
    try (EntityManagerFactory factory =
        new PersistenceConfiguration("shop")
            .managedClass(InvoiceSamples.Invoice.class)
            .property(PersistenceConfiguration.JDBC_URL, database.jdbcUrl())
            .property(PersistenceConfiguration.JDBC_USER, database.user())
            .property(PersistenceConfiguration.JDBC_PASSWORD, database.password())
            .createEntityManagerFactory()) {
      factory.runInTransaction(
          entityManager -> InvoiceSamples.sendByJpa(entityManager, id, payload));
    }
  }

  /** One that the page hands to psql. */
  private String statement(String start) {
    return Pattern.compile("psql .*-c \"(" + start + "[^\"]*)\"")
        .matcher(block("sh"))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private String block(String language) {
    return all("```" + language + "\n(.*?)```", page).getFirst();
  }

  /** Each text between the same two others, without the indentation of the whole. */
  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern, Pattern.DOTALL)
        .matcher(text)
        .results()
        .map(match -> match.group(1).stripTrailing().stripIndent())
        .toList();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
