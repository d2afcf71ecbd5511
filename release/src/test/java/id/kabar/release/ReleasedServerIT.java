package id.kabar.release;

import static id.kabar.release.ServerWithShop.failsWith;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.Ports;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.JsonNode;

/**
 * The current release upgrades a server folder and restores a backup that a released version wrote.
 * The README beside those fixtures lists their emails.
 */
@Tag("slow")
class ReleasedServerIT {

  /** A version that has fixtures. */
  record Released(String version, String commit) {
    Path fixture() {
      return Path.of("src/test/resources/released", commit).toAbsolutePath();
    }
  }

  private static final Released LATEST = new Released("0.14.0", "c608971");
  private static final Released BEFORE_SAFE_DEFAULTS = new Released("0.11.0", "8cfdbbd");
  private static final Released OLDEST = new Released("0.3.0", "5c86e2f");
  static final List<Released> OLDER =
      List.of(
          OLDEST,
          new Released("0.4.0", "20ffe7b"),
          new Released("0.5.0", "33e5667"),
          new Released("0.6.0", "9aaf265"),
          new Released("0.7.0", "95fbc1c"),
          new Released("0.8.0", "b4995bc"),
          new Released("0.10.0", "72706e0"),
          BEFORE_SAFE_DEFAULTS,
          new Released("0.12.0", "665fdd1"),
          new Released("0.13.0", "de56521"));

  static final List<Released> RESTORED = List.of(OLDEST, LATEST);

  /** No service runs with these. Compose decides between the env files and the override file. */
  private static final String OUTDATE_SETTINGS =
      """
      echo 'ORDERS_DEFAULT_CURRENCY=' >>order-service.env
      echo 'ORDERS_SHOP_OUTBOX_URL=jdbc:mysql://shop/shop' >>order-service.env
      printf '%s\\n' SPRING_MAIL_USERNAME=toko EMAIL_FALLBACK_PROVIDER=http EMAIL_URL=https://mail.invalid >>notification-service.env
      echo '  order-service: {environment: {ORDERS_SHOP_OUTBOX_URL: "jdbc:mysql://db.invalid/a$$b"}}' >>compose.override.yaml
      """;

  private static UnpackedRelease release;
  @TempDir private Path folder;

  /** The server folder as the released version left it, and the dumps of its backup. */
  @TempDir private Path original;

  @BeforeAll
  static void unpack() throws IOException {
    UnpackedRelease.requireDocker();
    release = UnpackedRelease.shared();
  }

  @AfterEach
  void removeContainersAndImages() {
    release.removeContainersAndImages(folder);
  }

  @Test
  void upgradeKeepsTheDataAndSendsTheWaitingEmails() throws IOException {
    unpackFixtures(LATEST);
    givenReleasedServer();
    assertUpgrades(LATEST);
  }

  @Test
  void upgradeOfOlderSettingsWaitsForTheLinesThatItPrints() {
    sh("tar xpzf '%s-server.tar.gz'".formatted(BEFORE_SAFE_DEFAULTS.fixture()));
    // The upgrade of the same folder may run meanwhile, under the fixture's name.
    sh("sed -i.released 's/^COMPOSE_PROJECT_NAME=.*/&-refused/' .env");
    sh(OUTDATE_SETTINGS);
    String state = "cat .env compose.yaml; ls backups; docker compose ps --quiet | sort";
    String before = sh(state);

    Programs.Result refused = release.run(folder, "kabar upgrade --no-pull");

    assertThat(refused).satisfies(failsWith("Nothing was changed"));
    assertThat(refused.text())
        .contains(
            "ORDERS_DEFAULT_CURRENCY=IDR",
            "ORDERS_SHOP_OUTBOX_URL=\"jdbc:mysql://db.invalid/a\\$b?sslMode=disable\"",
            "STARTTLS_REQUIRED=false",
            "EMAIL_HTTP_IDEMPOTENT_URL=https://mail.invalid");
    assertThat(sh(state)).isEqualTo(before);
  }

  @Test
  @OnlyInProof(name = "one-server", coveredBy = "SettingsCheckTest")
  @Execution(ExecutionMode.SAME_THREAD) // all backups name the same ports
  void restoreOfAnOlderBackupGoesOnWithTheLinesThatItPrints() throws IOException {
    Path backup =
        Files.copy(
            Path.of(BEFORE_SAFE_DEFAULTS.fixture() + "-backup.zip"), original.resolve("a.zip"));
    withSettings(backup, "SPRING_MAIL_USERNAME=toko\nSPRING_MAIL_PASSWORD=secret\n");
    String restore = "kabar restore --yes '%s'".formatted(backup);

    Programs.Result refused = release.run(folder, restore);

    assertThat(refused).satisfies(failsWith("No data was restored"));
    assertThat(sh("docker compose ps --all --quiet")).isBlank();
    String line =
        refused.text().lines().filter(it -> it.contains("REQUIRED=false")).findAny().orElseThrow();
    Files.writeString(folder.resolve("notification-service.env"), line + "\n", APPEND);
    assertThat(sh(restore)).contains("has every event of the backup");
    sh(restore + " --continue --nothing-repeated");
    resumeAndRepeatPayments();
    awaitBalance(2, 3);
    replayAndAssertEachUnsentEmailArrivedOnce();
  }

  /** Adds settings of notification-service to a backup, and corrects their checksum. */
  private static void withSettings(Path backup, String lines) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(backup)) {
      Path settings = zip.getPath("folder/notification-service.env");
      Path manifest = zip.getPath("kabar-backup.json");
      String checksum = sha256(settings);
      Files.writeString(settings, Files.readString(settings) + lines);
      Files.writeString(manifest, Files.readString(manifest).replace(checksum, sha256(settings)));
    }
  }

  private static String sha256(Path file) throws IOException {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
      return HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @FieldSource("OLDER")
  @OnlyInProof(
      name = "one-server",
      coveredBy = {"ReleasedServerIT", "UpgradeIT"})
  void upgradeOfAnOlderVersionKeepsTheData(Released released) throws IOException {
    unpackFixtures(released);
    givenReleasedServer();
    assertUpgrades(released);
  }

  private void assertUpgrades(Released released) throws IOException {
    String subnet = fixedSubnet();

    assertThat(sh("kabar upgrade --no-pull"))
        .contains("/opt/kabar-" + released.version() + "/", "before-upgrade.zip");

    assertThat(fixedSubnet()).isEqualTo(subnet);
    assertRunsThisReleaseWithTheOwnersFiles();
    resumeAndRepeatPayments();
    awaitBalance(4, 1);
    assertThat(openDeadLetters()).containsExactly("REJECTED");
    replayAndAssertEachUnsentEmailArrivedOnce();
  }

  @Test
  void checkRestoresTheBackupWithoutSettingUpAServer() {
    RESTORED.forEach(this::assertCheckRestores);
  }

  @ParameterizedTest
  @FieldSource("OLDER")
  @OnlyInProof(name = "one-server", coveredBy = "ReleasedServerIT")
  void checkRestoresTheBackupOfAnOlderVersion(Released released) {
    assertCheckRestores(released);
  }

  private void assertCheckRestores(Released released) {
    assertThat(sh("kabar restore --check '%s-backup.zip'".formatted(released.fixture())))
        .contains("(Kabar " + released.version() + ") restores. Orders: 4.");
    assertThat(folder).isEmptyDirectory();
  }

  /** All backups have the same entries, and the upgrades open the other versions' dumps. */
  @ParameterizedTest
  @FieldSource("RESTORED")
  @OnlyInProof(
      name = "one-server",
      coveredBy = {"OneServerIT", "ReleasedServerIT"})
  @Execution(ExecutionMode.SAME_THREAD) // all backups name the same ports
  void restoreSendsNothingThatMayHaveBeenSent(Released released) throws IOException {
    unpackFixtures(released);

    String restore = "kabar restore '%s-backup.zip'".formatted(released.fixture());
    // Confirmed, no change to redo, and the shop has repeated no report so far
    String keys = "echo yes; echo yes; echo later";
    assertThat(sh(UnpackedRelease.onTerminal(restore, keys, original.resolve("screen"))))
        .contains(
            "(Kabar " + released.version() + ")",
            "Sending is paused by operator",
            "has every event of the backup",
            "cannot check",
            "counting the shop's copies too: 2.",
            "is left to redo",
            "Has the shop repeated its reports?",
            "The restore has finished");
    assertThat(operator().get("/provider").path("manual").asString()).isEqualTo("PAUSED");

    assertRunsThisReleaseWithTheOwnersFiles();
    resumeAndRepeatPayments();
    awaitBalance(2, 3);
    assertThat(openDeadLetters())
        .containsExactlyInAnyOrder("REJECTED", "OUTCOME_UNKNOWN", "OUTCOME_UNKNOWN");
    assertThat(emails()).isEmpty();
    replayAndAssertEachUnsentEmailArrivedOnce();
  }

  private void unpackFixtures(Released released) {
    release.sh(
        original,
        """
        mkdir server
        tar xpzf '%1$s-server.tar.gz' -C server
        "$JAVA_HOME/bin/jar" xf '%1$s-backup.zip' orders.dump notifications.dump
        """
            .formatted(released.fixture()));
  }

  /**
   * The folder's own Compose files create the databases, so no released image is needed. Kafka's
   * volume is new, which is declared as in a move to new servers.
   */
  private void givenReleasedServer() {
    // The restore of the same release runs meanwhile, with the fixture's ports and subnet, and
    // requires that the fixture's project does not run.
    int port = Ports.free();
    String subnet = "10.%s.%s.0/24".formatted(port / 256, port % 256);
    sh(
        """
        cp -Rp '%1$s/server/.' .
        sed -i.released 's/^ORDER_SERVICE_PORT=.*/ORDER_SERVICE_PORT=%2$s/
          s/^NOTIFICATION_SERVICE_PORT=.*/NOTIFICATION_SERVICE_PORT=%3$s/
          s/^COMPOSE_PROJECT_NAME=.*/&-upgraded/
          s/^KABAR_SMTP_PORT=.*/KABAR_SMTP_PORT=%6$s/
          s|^KABAR_SUBNET=..*|KABAR_SUBNET=%5$s|
          s/^WEBHOOK_PORT=.*/WEBHOOK_PORT=%4$s/' .env
        rm .env.released
        docker compose down --volumes --timeout 0 # after an interrupted run
        docker compose up --detach orders-db notifications-db
        for name in orders notifications; do
          until docker compose exec -T $name-db pg_isready --host=127.0.0.1 </dev/null; do sleep 1; done
          docker compose exec -T $name-db pg_restore --username=postgres --dbname=$name --schema=public --single-transaction <'%1$s'/$name.dump
        done
        docker compose exec -T notifications-db psql --username=postgres --command="update ledger_checkpoint set server = 'moved'" notifications </dev/null
        """
            .formatted(original, port, Ports.free(), Ports.free(), subnet, Ports.free()));
  }

  /**
   * The owner's firewall may name it. Empty for a folder from before 0.8.0, or with a host link.
   */
  private String fixedSubnet() {
    return sh("docker compose config | sed -n 's/.*subnet: //p'").strip();
  }

  private void assertRunsThisReleaseWithTheOwnersFiles() throws IOException {
    assertThat(Path.of(variable("KABAR_RELEASE")).toRealPath()).isEqualTo(release.root());
    boolean hadHostLink =
        Files.readAllLines(original.resolve("server/.env")).contains("COMPOSE_PROFILES=host-link");
    assertThat(sh("docker compose ps --format '{{.Image}}'").lines())
        .filteredOn(image -> image.endsWith(":" + System.getProperty("VERSION")))
        .hasSize(hadHostLink ? 4 : 3);
    // A restore adapts setup.txt to the new folder.
    sh(
        "for file in order-service.env notification-service.env compose.override.yaml Caddyfile secrets templates; do diff -r -x setup.txt '%s/server'/$file $file; done"
            .formatted(original));
  }

  private void resumeAndRepeatPayments() throws IOException {
    operator().post("/provider/resume", Map.of("reason", "test"));
    String key = Files.readString(folder.resolve("secrets/shop-key")).strip();
    ServiceClient shop =
        ServiceClient.of(url("ORDER_SERVICE_PORT"))
            .withTimeout(Duration.ofMinutes(1))
            .with("Authorization", "Bearer " + key);
    for (String order : List.of("sent1", "sent2", "rejected1", "waiting1")) {
      var payment =
          Map.of(
              "orderNumber", order, "customerEmail", order + "@example.com", "totalAmount", 1500);
      shop.call("POST", "/payments", payment).expect(200);
    }
  }

  private void replayAndAssertEachUnsentEmailArrivedOnce() {
    for (String cause : openDeadLetters().stream().distinct().toList()) {
      operator()
          .post("/dead-letters/replay", Map.of("cause", cause, "force", true, "reason", "test"));
    }
    awaitBalance(5, 0);
    assertThat(emails())
        .containsExactlyInAnyOrder(
            "rejected1@example.com: Payment received for order rejected1, 1 attached",
            "waiting1@example.com: Payment received for order waiting1, 1 attached",
            "waiting2@example.com: Welcome, Sari, 0 attached");
  }

  private void awaitBalance(int sent, int deadLetters) {
    await()
        .pollInterval(Duration.ofMillis(500))
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> {
              JsonNode report = operator().get("/reconciliation");
              assertThat(List.of("expected", "sent", "deadLetters"))
                  .as("%s", report)
                  .map(field -> report.path("balance").path(field).asInt(-1))
                  .containsExactly(sent + deadLetters, sent, deadLetters);
            });
  }

  private List<String> openDeadLetters() {
    return operator().get("/dead-letters?state=OPEN").findValuesAsString("cause");
  }

  private List<String> emails() {
    return ServiceClient.of(URI.create("http://" + sh("docker compose port mail 8025").strip()))
        .get("/api/v1/messages")
        .required("messages")
        .valueStream()
        .map(
            email ->
                "%s: %s, %s attached"
                    .formatted(
                        email.at("/To/0/Address").asString(),
                        email.required("Subject").asString(),
                        email.required("Attachments").asInt()))
        .toList();
  }

  private ServiceClient operator() {
    return ServiceClient.asOperator(url("NOTIFICATION_SERVICE_PORT"), variable("OPERATOR_PASSWORD"))
        .withTimeout(Duration.ofMinutes(1));
  }

  private URI url(String portVariable) {
    return URI.create("http://127.0.0.1:" + variable(portVariable));
  }

  private String variable(String name) {
    return Programs.output(folder, List.of("sh", "-euc", ". ./.env; echo \"$" + name + "\""))
        .strip();
  }

  private String sh(String script) {
    return release.sh(folder, script);
  }
}
