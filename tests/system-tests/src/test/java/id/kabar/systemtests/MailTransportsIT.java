package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.ORDER_SERVICE;
import static id.kabar.systemtests.Kabar.patiently;
import static id.kabar.systemtests.MailingShop.PHP;
import static id.kabar.systemtests.MailingShop.PYTHON;
import static id.kabar.systemtests.MailingShop.php;
import static id.kabar.systemtests.MailingShop.python;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Script.Run;
import id.kabar.testservers.MySqlServer;
import id.kabar.testservers.MySqlServer.Product;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** examples/symfony-mailer and examples/django, on the real frameworks and databases. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
class MailTransportsIT {

  private static final String PHPUNIT =
      "require 'PHPUnit/Autoload.php'; exit((new PHPUnit\\TextUI\\Application())->run($argv));";

  @TempDir Path folder;

  @BeforeAll
  static void requireFrameworks() {
    php();
    python();
  }

  @Test
  void laravelSendsOneEmailPerCommitAndNonePerRollbackDespiteKills(Kabar kabar) throws Exception {
    try (MySqlServer server = MySqlServer.start(Product.MARIADB)) {
      sellDespiteKills(kabar, MailingShop.laravel(ExampleDatabase.on(server, "shop"), folder));
    }
  }

  @Test
  void djangoSendsOneEmailPerCommitAndNonePerRollbackDespiteKills(Kabar kabar) throws Exception {
    sellDespiteKills(
        kabar, MailingShop.django(ExampleDatabase.onPostgres(kabar, "django"), folder));
  }

  private static void sellDespiteKills(Kabar kabar, MailingShop shop) {
    new ShopCrashRun(kabar, shop, 24)
        .verify(Proof.size("kabar.shop.kills", 3, 30), Proof.LONG ? 3 : 1);
  }

  @Test
  void rulesHoldOnMariaDb() throws Exception {
    try (MySqlServer server = MySqlServer.start(Product.MARIADB)) {
      runFrameworkTests(ExampleDatabase.on(server, "shop"));
    }
  }

  @Test
  void rulesHoldOnPostgresAndTheirEmailsArriveAsWritten(Kabar kabar) throws Exception {
    ExampleDatabase database = ExampleDatabase.onPostgres(kabar, "transports");
    runFrameworkTests(database);
    // Read now, because Kabar erases some payloads.
    List<JsonNode> valid =
        database
            .owner()
            .texts(
                "select payload from kabar_outbox where payload !~ 'Order Receipt|Bcc:' order by id")
            .stream()
            .map(JsonMapper.shared()::readTree)
            .toList();
    int earlierEmails = kabar.provider().acceptedInAll();

    try (var _ = new ConnectedShop(kabar, database)) {
      kabar.stack().instance(ORDER_SERVICE).awaitReady();
      patiently("no row waits").until(() -> database.rows("waiting") == 0);
      kabar.awaitConsumed();
    }

    assertThat(
            database
                .owner()
                .texts("select error from kabar_outbox where status = 'failed' order by id"))
        .satisfiesExactly(
            laravel -> assertThat(laravel).contains("kind must be"),
            django -> assertThat(django).contains("kind must be"),
            django -> assertThat(django).contains("to must be one plain address"));
    assertThat(
            database
                .owner()
                .texts(
                    "select warnings from kabar_outbox where status = 'done' and warnings <> ''"))
        .isEmpty();
    Set<String> keys = new HashSet<>();
    List<JsonNode> firstOfEachKey =
        valid.stream().filter(row -> keys.add(row.required("key").asString())).toList();
    assertThat(kabar.provider().acceptedInAll() - earlierEmails).isEqualTo(firstOfEachKey.size());
    assertThat(firstOfEachKey)
        .hasSizeGreaterThan(40)
        .allSatisfy(
            row ->
                assertThat(kabar.provider().messagesFor(row.required("to").asString()))
                    .anySatisfy(email -> assertAsWritten(email, row)));
  }

  private static void assertAsWritten(JsonNode email, JsonNode row) throws Exception {
    for (String part : List.of("subject", "text", "html")) {
      if (row.required("message").has(part)) {
        assertThat(email.required(part)).isEqualTo(row.required("message").required(part));
      }
    }
    List<String> written = new ArrayList<>();
    for (JsonNode file : row.path("attachments")) {
      byte[] content = Base64.getDecoder().decode(file.required("content").asString());
      String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
      written.add(hash + file.path("contentId").asString(""));
    }
    assertThat(email.path("attachments"))
        .map(file -> file.required("sha256").asString() + file.path("contentId").asString(""))
        .isEqualTo(written);
  }

  private void runFrameworkTests(ExampleDatabase database) throws Exception {
    Map<String, String> environment =
        Map.of("DATABASE_URL", database.url(), "SHOP_FOLDER", folder.toString());
    for (String test : List.of("LaravelTest.php", "SymfonyTest.php")) {
      run(
          environment,
          php(),
          "-r",
          PHPUNIT,
          "--",
          "--do-not-cache-result",
          "--fail-on-warning",
          PHP.resolve(test).toString());
    }
    run(environment, python(), "-B", PYTHON.resolve("test_backend.py").toString());
  }

  private static void run(Map<String, String> environment, String... command) throws Exception {
    Run run = Script.run(environment, List.of(command));
    assertThat(run.code()).as(run.output()).isZero();
  }
}
