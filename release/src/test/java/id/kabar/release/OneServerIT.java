package id.kabar.release;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * The life of a server, from the release archive to the loss of its disk. Each order has an address
 * of its own, and its number says when it was paid. Those named row-… come through the shop's
 * outbox, and are never reported again.
 */
@Tag("slow")
class OneServerIT extends ServerWithShop {

  /** {@code ./kabar prove one-server} adds an upgrade and a second restore. */
  private static final boolean PROOF = Boolean.getBoolean("kabar.prove");

  private static final String NEXT_VERSION = "99.0.0";

  /** Holds back the second dump until the test has closed the pipe. */
  private static final String PAUSING_DOCKER =
      """
      #!/bin/sh
      case "$*" in *'orders-db pg_dump'*) touch "$0.paused"; cat "$0.pipe" ;; esac
      PATH=${PATH#*:} exec docker "$@"
      """;

  private final Map<String, Instant> paidAt = new HashMap<>();

  @Test
  void noEmailIsLostOrDoubledWithoutADeadLetterThatNamesIt() throws Exception {
    initAndStart();
    assertThat(ServiceClient.of(shop.service()).call("POST", "/payments", Map.of()).status())
        .isEqualTo(401);
    assertThat(sh(guideBlock("kabar email test").lines().toList().get(1)))
        .contains("The provider accepted the email");
    awaitEmail("you");
    crash("outbox-relay");
    awaitHealthyRestart("outbox-relay");
    sell("row-before");
    payAndReceive("before");
    awaitEmail("row-before");
    assertThat(run("kabar doctor --strict")).satisfies(failsWith("There is no backup"));

    kabar("notifications pause --reason test");
    pay("waiting");
    eventually().until(() -> json("reconcile").at("/balance/queued").asInt() == 1);
    Path backup =
        backUpAround(
            () -> {
              kabar("notifications resume --reason test");
              awaitEmail("waiting");
              sell("row-between");
              payAndReceive("between");
              awaitEmail("row-between");
            });
    assertThat(kabar("doctor --strict")).contains("shop's outbox: kabar_outbox is usable");
    assertThat(
            sh("docker compose exec -T notifications-db psql -U notification_service -d notifications -XAtc 'select count(*) from last_backup' </dev/null")
                .lines())
        .as("the backup has recorded its time")
        .contains("1");

    if (PROOF) {
      upgrade();
    }
    sell("row-after");
    payAndReceive("after");
    sendWithoutTimes();
    List.of("undated", "requested").forEach(this::awaitEmail);
    awaitRowsWithOutcomeSent(3);
    kabar("notifications pause --reason test");
    pay("unsent");
    sell("row-unsent");
    eventually()
        .until(() -> inShop("select id from kabar_outbox where status <> 'done'").isBlank());
    sh("docker compose kill order-service");
    sell("row-outage");
    insertRow("shipment", "{\"orderNumber\": \"row-after\", \"reference\": \"S\"}");

    Path empty = Files.createDirectory(home.resolve("new server"));
    assertThat(run("kabar restore --yes --folder '%s' '%s'".formatted(empty, backup)))
        .satisfies(failsWith("restore --check"));
    sh("docker compose down --volumes --timeout 1");
    enter(empty);
    assertThat(run("kabar restore '%s'".formatted(backup))).satisfies(failsWith("--yes"));
    assertThat(folder).isEmptyDirectory();
    // The second declaration includes the rows that have waited in the table.
    restoreAndAccountForEveryEmail(backup, "new", "row-outage", "row-after");

    if (PROOF) {
      awaitRowsWithOutcomeSent(5);
      kabar("notifications pause --reason runaway");
      // Now with the volumes intact, and a container removed as for a database that cannot start.
      sh("docker compose rm --stop --force notifications-db");
      assertThat(restoreAndAccountForEveryEmail(backup, "newer", "new"))
          .contains("Saved the current state");
      assertThat(json("notifications status").findValuesAsString("reason"))
          .as("the restore has kept the later pause")
          .contains("runaway");
    }
    backUpWithAnInvalidComposeFile();
    assertThat(run("kabar doctor --strict")).satisfies(failsWith("unknown outcome"));
    kabar("dead-letters --cause OUTCOME_UNKNOWN --discard checked");
    kabar("doctor --strict");

    kabar("status");
    startWithTheDefaultMailPort();
    sh("docker compose stop orders-db"); // Docker needs minutes to notice the consequence
    assertThat(run("kabar status").output()).containsPattern("(?i)order-service.* not.ready");
  }

  /**
   * The service binds port 25 without root. The link still forwards only Mailpit's port, so nothing
   * connects to port 25 of this machine.
   */
  private void startWithTheDefaultMailPort() {
    assertThat(sh("grep '^KABAR_SMTP_PORT=' .env").strip()).endsWith("=" + smtpPort);
    String link = sh("docker compose ps --quiet host-link");

    sh("sed -i.old '/^SPRING_MAIL_PORT=/d' notification-service.env");
    sh("docker compose up -d --wait");

    assertThat(sh("docker compose ps --quiet host-link")).isNotBlank().isEqualTo(link);
    assertThat(run("kabar email test --to you@example.com"))
        .satisfies(failsWith("does not forward port 25"));
  }

  private void awaitHealthyRestart(String service) {
    String state =
        "docker inspect -f '{{.RestartCount}} {{.State.Health.Status}}' $(docker compose ps --all --quiet %s)"
            .formatted(service);
    eventually().until(() -> sh(state).strip().equals("1 healthy"));
  }

  private Path backUpAround(Runnable betweenTheDumps) throws IOException {
    Path docker = Files.createDirectory(home.resolve("pausing")).resolve("docker");
    Files.writeString(docker, PAUSING_DOCKER);
    Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
    sh("mkfifo '%s.pipe'".formatted(docker));
    var backup =
        CompletableFuture.runAsync(
            () -> sh("PATH='%s':$PATH kabar backup".formatted(docker.getParent())));
    eventually().until(() -> Files.exists(Path.of(docker + ".paused")) || backup.isDone());
    if (!backup.isDone()) {
      try (var _ = Files.newOutputStream(Path.of(docker + ".pipe"))) {
        betweenTheDumps.run();
      }
    }
    backup.join();
    try (Stream<Path> files = Files.list(folder.resolve("backups"))) {
      Path file = files.filter(each -> each.toString().endsWith(".zip")).findAny().orElseThrow();
      return Files.copy(file, home.resolve("copy.zip"));
    }
  }

  /** `docker compose exec` needs only the project's name, which it reads from .env. */
  private void backUpWithAnInvalidComposeFile() throws IOException {
    Path override = folder.resolve("compose.override.yaml");
    String valid = Files.readString(override);
    Files.writeString(override, "services: [");
    try {
      assertThat(run("docker compose config").code()).isNotZero();
      assertThat(kabar("backup")).contains("Wrote");
    } finally {
      Files.writeString(override, valid);
    }
  }

  private void upgrade() throws IOException {
    Path first = release.root();
    release = UnpackedRelease.in(home.resolve("next"));
    release.replace("compose.yaml", ":" + System.getProperty("VERSION"), ":" + NEXT_VERSION);

    assertThat(kabar("upgrade --no-pull"))
        .contains(first + "/bin/kabar restore", "before-upgrade.zip");

    assertThat(sh("docker compose ps --format '{{.Image}}'").lines())
        .filteredOn(image -> image.endsWith(":" + NEXT_VERSION))
        .hasSize(4);
    assertThat(run("'%s/bin/kabar' upgrade".formatted(first))).satisfies(failsWith("To go back"));
  }

  /** Follows the steps that the restore prints, and returns its output. */
  private String restoreAndAccountForEveryEmail(Path backup, String newOrder, String... inDoubt) {
    List<String> unknown =
        new ArrayList<>(
            List.of("waiting", "between", "after", "unsent", "row-unsent", "undated", ""));
    unknown.addAll(List.of(inDoubt));
    String output = kabar("restore --yes '%s'".formatted(backup));
    assertThat(output)
        .contains(
            "report again", "--yes --continue", "has every event of the backup", "cannot check")
        .doesNotContain("Resumed sending");

    List.copyOf(paidAt.keySet()).forEach(this::pay);
    sendWithoutTimes();
    assertThat(run("kabar doctor --strict")).satisfies(failsWith("cannot check"));
    kabar("reconcile --accept-restore");
    assertThat(kabar("restore --yes --continue '%s'".formatted(backup)))
        .contains("Declared the restore again");
    kabar("notifications resume --reason test"); // the backup has its own pause
    payAndReceive(newOrder);

    eventually()
        .untilAsserted(
            () ->
                assertThat(unknownOutcomes())
                    .extracting(letter -> letter.path("orderNumber").asString(""))
                    .containsExactlyInAnyOrderElementsOf(unknown));
    unknownOutcomes()
        .filter(letter -> letter.path("orderNumber").asString("").matches("row-(outage|after)"))
        .forEach(
            letter ->
                kabar("dead-letters replay %s --force --reason test".formatted(letter.get("id"))));
    awaitEmail("row-outage");
    eventually().alias("the shipment of a recovered order").until(() -> emails("row-after") > 1);
    assertThat(json("reconcile --wait 120").at("/balance/waiting").asInt()).isZero();
    assertThat(List.of("undated", "requested")).map(this::emails).containsExactly(1, 1);
    assertThat(paidAt.keySet())
        .allSatisfy(
            order -> assertThat(emails(order)).as(order).isEqualTo(order.equals("unsent") ? 0 : 1));
    assertThat(List.of("row-before", "row-between", "row-after", "row-unsent", "row-outage"))
        .map(this::emails)
        .containsExactly(1, 1, 2, 0, 1);
    return output;
  }

  private Stream<JsonNode> unknownOutcomes() {
    return json("dead-letters list --cause OUTCOME_UNKNOWN --state OPEN")
        .required("letters")
        .valueStream();
  }

  private void awaitRowsWithOutcomeSent(int rows) {
    eventually()
        .until(
            () ->
                inShop("select id from kabar_outbox where outcome like 'sent %'").lines().count()
                    == rows);
  }

  /** Reports the payment, with the same time whenever it is repeated. */
  private void pay(String order) {
    shop.post(
        "/payments",
        Map.of(
            "orderNumber",
            order,
            "customerEmail",
            order + "@example.com",
            "totalAmount",
            1500,
            "paidAt",
            paidAt.computeIfAbsent(order, _ -> Instant.now())));
  }

  /** A repeat of these looks new. The requested email has no order number. */
  private void sendWithoutTimes() {
    shop.post(
        "/payments",
        Map.of(
            "orderNumber", "undated", "customerEmail", "undated@example.com", "totalAmount", 1500));
    var message = Map.of("subject", "Welcome", "text", "Your account is ready.");
    shop.post("/emails", Map.of("key", "1", "to", "requested@example.com", "message", message));
  }

  private void payAndReceive(String order) {
    pay(order);
    awaitEmail(order);
  }
}
