package id.kabar.oneserver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ReleasedServerIT} adds such lines to the folder and the backup of 0.11.0. */
class SettingsCheckTest {

  private static final String LOGIN =
      "EMAIL_PROVIDER=smtp SPRING_MAIL_HOST=mail SPRING_MAIL_USERNAME=toko ";
  private static final String SMTP = "SPRING_MAIL_PROPERTIES_MAIL_SMTP_";
  private static final String REMOTE_SHOP =
      "ORDERS_SHOP_OUTBOX_URL=jdbc:postgresql://db.example/shop";
  private static final String REMOTE_MYSQL = "ORDERS_SHOP_OUTBOX_URL=jdbc:mysql://db.example/shop";
  private static final String JWT = "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_";
  private static final String ISSUER =
      JWT + "ISSUERURI=https://login.example " + JWT + "AUDIENCES=orders ";
  private static final String HTTP = "EMAIL_URL=https://mail.example ";

  @TempDir private Path root;
  private GivenServer server;

  @BeforeEach
  void createServer() throws IOException {
    server = new GivenServer(root);
    server.folder.install(server.release("0.11.0"));
    server.folder.write("secrets/orders-key", "kabar_rotated\n", ServerFolder.READABLE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ORDERS_DEFAULT_CURRENCY= | ORDERS_DEFAULT_CURRENCY=IDR",
        "EMAIL_FROM= | EMAIL_FROM=",
        "NOTIFICATION_ORDERS_URL= | NOTIFICATION_ORDERS_URL=http://order-service:8080",
        REMOTE_SHOP + " | /shop?sslmode=prefer",
        "ORDERS_SHOPOUTBOX_URL=jdbc:mysql://10.0.0.5/shop?a=b | ORDERS_SHOPOUTBOX_URL=\"jdbc:mysql://10.0.0.5/shop?a=b&sslMode=disable\"",
        LOGIN + "| STARTTLS_REQUIRED=false",
        LOGIN + "SPRING_MAIL_USERNAME= SPRING_MAIL_PASSWORD=a | STARTTLS_REQUIRED=false",
        "NOTIFICATION_ORDERS_TOKENFILE=/run/secrets/orders-key | _NOTIFICATIONS_HASHES=sha256:",
        LOGIN + SMTP + "STARTTLS_ENABLE=true | STARTTLS_REQUIRED=true",
        LOGIN + "EMAIL_PROVIDER=ses EMAIL_FALLBACK_PROVIDER=smtp | STARTTLS_REQUIRED=true"
      })
  void eachPrintedLineLetsTheCheckPass(String settings, String printed) {
    assertEachPrintedLinePasses("0.11.0", settings, printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        REMOTE_MYSQL + "?sslMode=PREFERRED | PREFERRED&sslMode=disable",
        REMOTE_MYSQL + "?tls=preferred&ssl-ca=/ca.pem | &sslMode=disable",
        ISSUER + "ORDERS_ACCESS_CUSTOMER_CLAIM=email | CUSTOMER_PAYMENTS=true",
        ISSUER + "ORDERS_ACCESS_CUSTOMER_PAYMENTS=true | CUSTOMER_CLAIM=email"
      })
  void namesEachChangedDefaultOnce(String settings, String printed) {
    add(server.folder, settings.split(" "));
    assertThatThrownBy(() -> check("0.11.0")).message().containsOnlyOnce(printed);

    assertEachPrintedLinePasses("0.12.0", settings, printed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISSUERURI", "ISSUER_URI", "JWKSETURI", "PUBLIC_KEY_LOCATION"})
  void tokensRequireAStatementAboutCustomersInEveryVersion(String name) {
    add(
        server.folder,
        JWT + name + "=x",
        JWT + "AUDIENCES_0=orders",
        "ORDERS_ACCESS_CUSTOMERTOKENS=true");
    assertThatThrownBy(() -> check("0.13.0"))
        .hasMessageContainingAll("CUSTOMER_CLAIM=email", "orders:all", "CUSTOMER_TOKENS=false");

    add(server.folder, "ORDERS_ACCESS_CUSTOMERTOKENS=off");
    assertThat(check("0.12.0")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ISSUERURI, 0.11.0, ''", "JWKSETURI, 0.13.0, ','", "PUBLIC_KEY_LOCATION, 0.14.0, ''"})
  void tokensRequireAnAudienceOrTheOptOutInEveryVersion(String name, String version, String blank) {
    assertEachPrintedLinePasses(
        version,
        "%s=x %s=%s ORDERS_ACCESS_CUSTOMERTOKENS=false ORDERS_ACCESS_ANY_AUDIENCE=false"
            .formatted(JWT + name, JWT + "AUDIENCES", blank),
        "ORDERS_ACCESS_ANY_AUDIENCE=true");
  }

  @Test
  void upgradeAndRestoreOfAnOldBackupRequireAnAudience() throws IOException {
    server.folder.install(server.release("0.13.0"));
    add(server.folder, JWT + "ISSUERURI=x", "ORDERS_ACCESS_CUSTOMERTOKENS=false");
    Path file = server.backUp(null);
    Path empty = Files.createDirectory(root.resolve("new"));
    String[] named = {JWT + "AUDIENCES=", "notification-service", "ANY_AUDIENCE=true"};

    assertThatThrownBy(() -> server.upgrade("0.14.0")).hasMessageContainingAll(named);
    assertThatThrownBy(() -> server.restore(file, server.folder.path(), "0.14.0"))
        .hasMessageContainingAll(named);
    server.databases.clear();
    assertThatThrownBy(() -> server.restore(file, empty, "0.14.0")).hasMessageContainingAll(named);
    assertThat(server.steps).isEmpty();

    add(ServerFolder.open(empty), JWT + "AUDIENCES=orders");
    server.restore(file, empty, "0.14.0");
    assertThat(server.steps).endsWith("start");
  }

  @Test
  void folderThatAlreadyRunsWithPreferredAndAClaimNeedsNoChange() {
    add(server.folder, (ISSUER + REMOTE_MYSQL + "?sslMode=PREFERRED").split(" "));
    add(server.folder, "ORDERS_ACCESS_CUSTOMERCLAIM=email");

    assertThat(check("0.13.0")).isEmpty();
  }

  @Test
  void upgradeAndRestoreOfTheLastReleaseNameTokensAndPreferred() throws IOException {
    server.folder.install(server.release("0.12.0"));
    add(server.folder, (ISSUER + REMOTE_MYSQL + "?sslMode=PREFERRED").split(" "));
    Path file = server.backUp(null);
    Path empty = Files.createDirectory(root.resolve("new"));
    String[] named = {"CUSTOMER_TOKENS=false", "sslMode=disable"};

    assertThatThrownBy(() -> server.upgrade("0.13.0")).hasMessageContainingAll(named);
    assertThatThrownBy(() -> server.restore(file, server.folder.path(), "0.13.0"))
        .hasMessageContainingAll(named);
    server.databases.clear();
    assertThatThrownBy(() -> server.restore(file, empty, "0.13.0")).hasMessageContainingAll(named);
    assertThat(server.steps).isEmpty();
  }

  private void assertEachPrintedLinePasses(String version, String settings, String printed) {
    add(server.folder, settings.split(" "));

    String message =
        assertThatThrownBy(() -> check(version))
            .hasMessageContaining(printed)
            .actual()
            .getMessage();

    List<String> lines = message.lines().filter(line -> line.startsWith("  ")).toList();
    assertThat(lines).isNotEmpty();
    for (String line : lines) {
      add(server.folder, settings.split(" "));
      add(server.folder, line.strip());
      assertThat(check(version)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ORDERS_DEFAULT_CURRENCY= ORDERS_DEFAULTCURRENCY=none",
        "ORDERS_SHOP_OUTBOX_URL=jdbc:postgresql://host.docker.internal:5432/shop",
        REMOTE_SHOP + "?sslmode=verify-full",
        REMOTE_SHOP + "?sslmode=prefer",
        REMOTE_MYSQL + "?sslMode=PREFERRED&useSSL=true",
        "ORDERS_SHOP_OUTBOX_URL=jdbc:mysql://host.docker.internal/shop?sslMode=PREFERRED",
        ISSUER + "ORDERS_ACCESS_CUSTOMERCLAIM=email ORDERS_ACCESS_CUSTOMERPAYMENTS=false",
        "ORDERS_ACCESS_CUSTOMERCLAIM=email",
        LOGIN + "SPRING_MAIL_USERNAME=",
        LOGIN + "SPRING_MAIL_PORT=465",
        LOGIN + "SPRING_MAIL_PROTOCOL=smtps",
        LOGIN + SMTP + "SSL_ENABLE=true",
        LOGIN + SMTP + "STARTTLS_ENABLE=false",
        LOGIN + "EMAIL_SMTP_OAUTH2_TOKEN_URI=https://login.example",
        LOGIN + "EMAIL_PROVIDER=ses",
        HTTP + "EMAIL_PROVIDER=ses",
        HTTP + "EMAIL_IDEMPOTENCY_KEYS=false",
        HTTP + "EMAIL_HTTP_IDEMPOTENT_URL=https://mail.example"
      })
  void acceptsSettingsWhoseMeaningHasNotChanged(String settings) {
    add(server.folder, settings.split(" "));

    assertThat(check("0.11.0")).isEmpty();
  }

  @Test
  void folderThatAlreadyRunsWithTheNewDefaultsNeedsOnlyTheRequiredSettings() {
    add(
        server.folder,
        (REMOTE_SHOP + " " + LOGIN + HTTP + "EMAIL_FALLBACK_PROVIDER=http").split(" "));
    assertThat(check("0.12.0")).isEmpty();

    add(server.folder, "EMAIL_FROM=");
    assertThatThrownBy(() -> check("0.12.0")).hasMessageContaining("EMAIL_FROM=");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "EMAIL_PROVIDER=",
        "EMAIL_PROVIDER=http",
        "EMAIL_PROVIDER=ses EMAIL_FALLBACK_PROVIDER=http EMAIL_IDEMPOTENCY_KEYS=false"
      })
  void saysHowToKeepTheIdempotencyKeysOfHttp(String settings) {
    String line = "EMAIL_HTTP_IDEMPOTENT_URL=https://mail.example";
    add(server.folder, (HTTP + settings).split(" "));
    assertThat(check("0.11.0").orElseThrow()).endsWith(line);

    add(server.folder, "EMAIL_FROM=");
    assertThatThrownBy(() -> check("0.11.0")).hasMessageEndingWith(line);
  }

  @Test
  void printsNoPasswordOfAUrl() {
    add(server.folder, REMOTE_SHOP + "?sslpassword=hidden", "EMAIL_URL=https://a:hidden@b.example");

    assertThatThrownBy(() -> check("0.11.0"))
        .hasMessageContaining(
            "ORDERS_SHOP_OUTBOX_URL=\"${ORDERS_SHOP_OUTBOX_URL}&sslmode=require\"")
        .hasMessageContaining("EMAIL_HTTP_IDEMPOTENT_URL=\"${EMAIL_URL}\"")
        .hasMessageNotContaining("hidden");
  }

  @Test
  void saysThatImportedSettingsAreUnchecked() {
    add(server.folder, "SPRING_CONFIG_IMPORT=configtree:/run/secrets/");

    assertThat(check("0.11.0").orElseThrow()).contains("cannot read all imported settings");
    assertThat(check("0.13.0").orElseThrow()).contains("issuer");
    assertThat(check("0.14.0")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "EMAIL_REMEMBERS_KEYS, EMAIL_IDEMPOTENCY_KEYS",
    "email_rememberskeys, EMAIL_IDEMPOTENCY_KEYS",
    "EMAIL_KEY_WINDOW, EMAIL_IDEMPOTENCY_KEY_TTL"
  })
  void namesTheSuccessorOfAnOldName(String old, String successor) {
    add(server.folder, old + "=1");
    assertThatThrownBy(() -> check("0.11.0")).hasMessageContainingAll(old, successor);

    add(server.folder, old + "=", successor + "=1");
    assertThat(check("0.11.0")).isEmpty();
  }

  @Test
  void findsAnOldNameThatTheOverrideFileGivesTheRelay() {
    server.override.withObject("/services/outbox-relay/environment").put("EMAIL_DEADLINE", "5s");

    assertThatThrownBy(() -> check("0.11.0"))
        .hasMessageContainingAll("outbox-relay", "EMAIL_DEADLINE", "EMAIL_TIMEOUT");
  }

  /** Compose replaces the bytes of an env file that are not UTF-8. */
  @Test
  void namesAnUndecodedVariableWithoutItsValue() {
    add(server.folder, "SPRING_MAIL_PASSWORD=K\ufffdse", "OTHER=\ufffd");

    assertThatThrownBy(() -> check("0.11.0"))
        .hasMessageContainingAll("SPRING_MAIL_PASSWORD", "UTF-8")
        .hasMessageNotContainingAny("K\ufffd", "OTHER");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "de/receipt/Body.HTML",
        "de/subject.txt",
        "de/labels.properties",
        "partials/footer.txt",
        "brands/tee/brand.properties",
        "brands/tee/de/receipt/body.txt"
      })
  void namesATemplateInAnotherEncoding(String path) throws IOException {
    Path file = write("templates/" + path, "Grüße", ISO_8859_1);
    assertThatThrownBy(() -> check("0.12.0")).hasMessageContainingAll(file.toString(), "UTF-8");

    for (Charset charset : List.of(UTF_8, UTF_16)) {
      Files.writeString(file, "Grüße", charset);
      assertThat(check("0.12.0")).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "README.txt",
        "de/receipt/attachments/terms.txt",
        "invoice/attachments/body.txt",
        "partials/._footer.txt",
        "__MACOSX/body.txt",
        ".old/de/body.txt"
      })
  void ignoresTheEncodingOfOtherFiles(String path) throws IOException {
    write("templates/" + path, "Grüße", ISO_8859_1);

    assertThat(check("0.11.0")).isEmpty();
  }

  @Test
  void followsALoopOfLinksOnlyToTheDepthOfATemplate() throws IOException {
    Path language = write("templates/de/body.txt", "Grüße", UTF_8).getParent();
    Files.createSymbolicLink(language.resolve("again"), language);

    assertThat(check("0.12.0")).isEmpty();
  }

  @Test
  void checksAnImportedPropertiesFile() throws IOException {
    Path file = write("secrets/shop.properties", "email.shop.name=Café", ISO_8859_1);
    GivenServer.mount(server.override, file, "/etc/kabar/mail.properties");
    add(
        server.folder,
        "SPRING_CONFIG_IMPORT=optional:file:/etc/kabar/mail.properties,file:/a.yaml");
    assertThatThrownBy(() -> check("0.12.0")).hasMessageContainingAll(file.toString(), "UTF-8");

    Files.writeString(file, "email.shop.name=Café", UTF_16);
    assertThatThrownBy(() -> check("0.12.0")).hasMessageContainingAll(file.toString(), "UTF-8");

    Files.writeString(file, "\ufeffemail.remembersKeys=false");
    assertThatThrownBy(() -> check("0.12.0"))
        .hasMessageContainingAll(file.toString(), "email.remembersKeys", "email.idempotency-keys");

    Files.writeString(file, "email.shop.name=Café");
    assertThat(check("0.14.0")).isEmpty();
  }

  @Test
  void upgradeAndRestoreNameEveryGroupAndChangeNothing() throws IOException {
    Path file = server.backUp(null);
    add(server.folder, REMOTE_SHOP, "EMAIL_FROM=", "EMAIL_DEADLINE=5s");
    write("templates/de/body.txt", "Grüße", ISO_8859_1);
    String[] named = {
      "sslmode=require", "EMAIL_FROM=", "EMAIL_TIMEOUT", "de/body.txt", "Nothing was changed"
    };

    assertThatThrownBy(() -> server.upgrade("0.12.0")).hasMessageContainingAll(named);
    assertThatThrownBy(() -> server.restore(file, server.folder.path(), "0.12.0"))
        .hasMessageContainingAll(named);

    assertThat(server.steps).isEmpty();
    assertThat(server.backups()).containsExactly(file);
    assertThat(server.folder.release().version()).isEqualTo("0.11.0");
  }

  @Test
  void restoreOfAnOlderBackupIntoAnEmptyFolderGoesOnOnlyWithALine() throws IOException {
    add(server.folder, REMOTE_SHOP);
    Path file = server.backUp(null);
    Path target = Files.createDirectory(root.resolve("new"));
    server.databases.clear();

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> server.restore(file, target, "0.12.0"))
          .hasMessageContainingAll(target.toString(), "sslmode=require", "No data was restored");
    }
    assertThat(server.steps).isEmpty();

    add(ServerFolder.open(target), REMOTE_SHOP + "?sslmode=require");
    server.restore(file, target, "0.12.0");

    assertThat(server.steps).endsWith("start");
    assertThat(server.databases.values()).containsOnly("first");
  }

  @ParameterizedTest
  @CsvSource({
    "ORDERS_SHOP_OUTBOX_URL=jdbc:mysql://localhost/shop, KABAR_DATABASE_PORT, 3306",
    "SPRING_MAIL_HOST=localhost, KABAR_SMTP_PORT, '25, 465, 587'",
    "EMAIL_BOUNCES_URL=imap://localhost, KABAR_IMAP_PORT, 143"
  })
  void rejectsAPortThatTheHostLinkDoesNotForward(String setting, String variable, String ports) {
    server.folder.set(Map.of("COMPOSE_PROFILES", "host-link", variable, "26,x"));
    add(server.folder, setting);
    assertThatThrownBy(() -> check("0.14.0")).hasMessageContainingAll(ports, variable, ".env");

    server.folder.set(Map.of(variable, ports));
    assertThat(check("0.14.0")).isEmpty();
  }

  @Test
  void rejectsALinkedPortThatTheServiceUses() {
    server.folder.set(Map.of("COMPOSE_PROFILES", "host-link", "KABAR_SMTP_PORT", "9083"));
    add(server.folder, "SPRING_MAIL_HOST=localhost", "SPRING_MAIL_PORT=9083");

    assertThatThrownBy(() -> check("0.14.0")).hasMessageContaining("uses that port itself");
  }

  @Test
  void upgradeConvertsNothingInAFolderWithoutTheHostLink() throws IOException {
    server.folder.set(Map.of("KABAR_SUBNET", "10.83.7.0/24"));
    add(server.folder, "ORDERS_SHOP_OUTBOX_URL=jdbc:mysql://host.docker.internal/shop");

    server.upgrade("0.14.0");

    assertThat(server.folder.hasHostLink()).isFalse();
    assertThat(server.folder.read("compose.yaml"))
        .contains("${KABAR_SUBNET", "host.docker.internal:host-gateway");
  }

  private Optional<String> check(String version) {
    return new SettingsCheck(new Containers(server.folder, server), version).require("");
  }

  private Path write(String path, String text, Charset charset) throws IOException {
    Path file = server.folder.path().resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text, charset);
  }

  private static void add(ServerFolder folder, String... lines) {
    for (String line : lines) {
      boolean ofOrders = line.startsWith("ORDERS_") || line.startsWith(JWT);
      String file = ofOrders ? "order-service.env" : "notification-service.env";
      folder.write(file, folder.read(file) + line + "\n", ServerFolder.PRIVATE);
    }
  }
}
