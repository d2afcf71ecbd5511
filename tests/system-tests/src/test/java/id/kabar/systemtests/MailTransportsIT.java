package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.ORDER_SERVICE;
import static id.kabar.systemtests.Kabar.patiently;
import static id.kabar.systemtests.MailerPackages.run;
import static id.kabar.systemtests.MailingShop.PYTHON;
import static id.kabar.systemtests.MailingShop.php;
import static id.kabar.systemtests.MailingShop.python;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.ExternalProgram;
import id.kabar.testservers.MySqlServer;
import id.kabar.testservers.MySqlServer.Product;
import id.kabar.testservers.OnlyInProof;
import java.net.IDN;
import java.nio.file.Files;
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

/** The PHP and Django packages and the recipes, on the real frameworks and databases. */
@ExtendWith(RunningKabar.class)
@ConnectsAShop
@Tag("slow")
class MailTransportsIT {

  private static final String PHPUNIT =
      "require 'PHPUnit/Autoload.php'; exit((new PHPUnit\\TextUI\\Application())->run($argv));";

  /** Rows without an order are applied concurrently, so a repeat could overtake its original. */
  private static final String HOLD_BACK_REPEATS =
      """
      update kabar_outbox
      set status = 'failed'
      where id not in (select min(id) from kabar_outbox group by substring(payload from '"key": ?"([^"]*)'))
      """;

  private static final String RELEASE_REPEATS =
      "update kabar_outbox set status = 'waiting' where status = 'failed' and error is null";

  private static final String KEYS_OF_SHARED_EMAIL =
      "select payload::json ->> 'key' from kabar_outbox where payload like '%Php-Keys@%'";

  private static MailerPackages packages;

  @TempDir Path folder;

  @BeforeAll
  static void installPackages(@TempDir Path installation) throws Exception {
    packages = MailerPackages.install(installation);
  }

  @Test
  @OnlyInProof(
      name = "shops",
      coveredBy = {"MailTransportsIT", "LaravelExampleIT"})
  void laravelSendsOneEmailPerCommitAndNonePerRollbackDespiteKills(Kabar kabar) throws Exception {
    try (MySqlServer server = MySqlServer.start(Product.MARIADB)) {
      ExampleDatabase database = ExampleDatabase.on(server, "shop");
      sellDespiteKills(kabar, MailingShop.laravel(database, environment(database)));
    }
  }

  @Test
  @OnlyInProof(
      name = "shops",
      coveredBy = {"MailTransportsIT", "LaravelExampleIT"})
  void djangoSendsOneEmailPerCommitAndNonePerRollbackDespiteKills(Kabar kabar) throws Exception {
    ExampleDatabase database = ExampleDatabase.onPostgres(kabar, "django");
    sellDespiteKills(kabar, MailingShop.django(database, environment(database)));
  }

  private static void sellDespiteKills(Kabar kabar, MailingShop shop) {
    new ShopCrashRun(kabar, shop).verify(30);
  }

  @Test
  @OnlyInProof(
      name = "shops",
      coveredBy = {"MailTransportsIT", "LaravelExampleIT"})
  void rulesHoldOnMariaDb() throws Exception {
    try (MySqlServer server = MySqlServer.start(Product.MARIADB)) {
      runFrameworkTests(ExampleDatabase.on(server, "shop"));
    }
  }

  @Test
  void rulesHoldOnPostgresAndTheirEmailsArriveAsWritten(Kabar kabar) throws Exception {
    ExampleDatabase database = ExampleDatabase.onPostgres(kabar, "transports");
    runFrameworkTests(database);
    runRecipeTests(database);
    assertThat(database.owner().texts(KEYS_OF_SHARED_EMAIL))
        .as("the email that PHP, Nodemailer and Action Mailer have each inserted")
        .hasSize(3)
        .containsOnly("upgrade-1-1f8debd6986778eb");
    database
        .owner()
        .execute(
            "grant select, insert, update, delete on kabar_outbox to " + database.reader().user());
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
    database.owner().execute(HOLD_BACK_REPEATS);

    try (var _ = new ConnectedShop(kabar, database)) {
      kabar.stack().instance(ORDER_SERVICE).awaitReady();
      patiently("no row waits").until(() -> database.rows("waiting") == 0);
      database.owner().execute(RELEASE_REPEATS);
      patiently("no repeat waits").until(() -> database.rows("waiting") == 0);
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
        .filteredOn(row -> "receipt".equals(row.path("kind").asString("")))
        .singleElement()
        .satisfies(row -> assertHasLogoAndInvoice(emailsOf(row, kabar).getFirst()));
    Path parsed = folder.resolve("rows.json");
    JsonMapper.shared().writeValue(parsed, firstOfEachKey);
    run(Map.of(), python(), PYTHON.resolve("read_mime.py").toString(), parsed.toString());
    JsonNode rows = JsonMapper.shared().readTree(parsed);
    assertThat(rows.size()).isGreaterThan(40);
    for (JsonNode row : rows) {
      assertThat(emailsOf(row, kabar))
          .as("emails for the row %.600s", row)
          .anySatisfy(email -> assertAsWritten(email, row));
    }
    for (String recipe : List.of("node", "rails")) {
      assertThat(List.of("rollback", "to", "cc", "bcc", "secret"))
          .map(name -> "%s-%s@customers.kabar.example".formatted(recipe, name))
          .map(address -> kabar.provider().messagesFor(address).size())
          .as("emails of the recipe for %s", recipe)
          .containsExactly(0, 1, 1, 1, 1);
      assertThat(valid)
          .filteredOn(row -> row.required("to").asString().startsWith(recipe + "-secret@"))
          .singleElement()
          .matches(row -> row.path("secret").asBoolean(false), "is secret");
    }
  }

  private static List<JsonNode> emailsOf(JsonNode row, Kabar kabar) {
    String[] address = row.required("to").asString().split("@", 2);
    return kabar.provider().messagesFor(address[0] + "@" + IDN.toASCII(address[1]));
  }

  private static void assertHasLogoAndInvoice(JsonNode email) {
    assertThat(email.required("html").asString())
        .contains(
            "Dear Sari 🌸,",
            "src=\"cid:" + email.requiredAt("/attachments/0/contentId").asString());
    assertThat(email.required("attachments").toString()).contains("image/png", "invoice.pdf");
  }

  private static void assertAsWritten(JsonNode email, JsonNode row) throws Exception {
    if (row.required("message").has("mime")) {
      assertConverted(email, row.requiredAt("/message/mime"));
      return;
    }
    for (String part : List.of("subject", "text", "html")) {
      if (row.required("message").has(part)) {
        assertThat(email.required(part)).isEqualTo(row.required("message").required(part));
      }
    }
    List<String> written = new ArrayList<>();
    for (JsonNode file : row.path("attachments")) {
      written.add(sha256(file.required("content")) + file.path("contentId").asString(""));
    }
    assertThat(email.path("attachments"))
        .map(file -> file.required("sha256").asString() + file.path("contentId").asString(""))
        .isEqualTo(written);
  }

  /** The stub is an HTTP API here. {@link MailboxComparison} checks the bytes over SMTP. */
  private static void assertConverted(JsonNode email, JsonNode parsed) throws Exception {
    parsed
        .required("fields")
        .forEachEntry(
            (name, text) ->
                assertThat(withDigestsOfRenamedImages(email.required(name).asString(), email))
                    .isEqualToNormalizingWhitespace(text.asString()));
    for (JsonNode file : parsed.required("files")) {
      assertThat(email.path("attachments").findValuesAsString("sha256")).contains(sha256(file));
    }
  }

  private static String withDigestsOfRenamedImages(String body, JsonNode email) {
    String result = body;
    for (JsonNode file : email.path("attachments")) {
      String id = file.path("contentId").asString("");
      result =
          id.endsWith("@kabar") ? result.replace(id, file.required("sha256").asString()) : result;
    }
    return result;
  }

  private static String sha256(JsonNode base64) throws Exception {
    byte[] content = Base64.getDecoder().decode(base64.asString());
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
  }

  /** Laravel's migration creates the table again, and Django's accepts it. */
  private void runFrameworkTests(ExampleDatabase database) throws Exception {
    Map<String, String> environment = environment(database);
    database.owner().execute("drop table kabar_outbox");
    run(environment, php(), "-r", PHPUNIT, "--", "-c", "integrations/php");
    run(
        environment,
        python(),
        "-m",
        "unittest",
        "discover",
        MailerPackages.DJANGO_TESTS.toString());
  }

  /** The salt is that of the PHP tests. */
  private void runRecipeTests(ExampleDatabase database) throws Exception {
    var environment =
        Map.of("KABAR_TEST_DATABASE_URL", database.url(), "KABAR_KEY_SALT", "k".repeat(32));
    Path shops = Script.CHECKOUT.resolve("tests/system-tests/src/test/resources/shops");
    Files.createSymbolicLink(folder.resolve("node_modules"), ExternalProgram.nodeModules());
    Files.copy(
        Script.CHECKOUT.resolve("integrations/recipes/kabar.ts"), folder.resolve("kabar.ts"));
    Path nodeTest =
        Files.copy(shops.resolve("nodemailer/kabar.test.ts"), folder.resolve("kabar.test.ts"));
    run(environment, ExternalProgram.require("node").toString(), nodeTest.toString());
    run(
        environment,
        ExternalProgram.require("ruby-trixie").toString(),
        "-e",
        "Dir['*_test.rb', base: ARGV[0]].each { require File.join(ARGV[0], _1) }; ARGV.clear",
        shops.resolve("rails").toString());
  }

  private Map<String, String> environment(ExampleDatabase database) {
    return packages.environment(database.url(), folder);
  }
}
