package id.kabar.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.Ports;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The life of a server, from the release archive to the loss of its disk. Each order has an address
 * of its own, and its number says when it was paid. Those named row-… come through the shop's
 * outbox, and are never reported again.
 */
@Tag("slow")
@Tag("scenario")
class OneServerIT {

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

  @TempDir private Path home;

  private final int ordersPort = Ports.free();
  private final URI mailpit = URI.create("http://127.0.0.1:" + Ports.free());
  private final Map<String, Instant> paidAt = new HashMap<>();
  private final List<Path> folders = new ArrayList<>();
  private final String shopVolume = "kabar-test-shop-" + UUID.randomUUID();
  private UnpackedRelease release;
  private Path folder;
  private ServiceClient shop;

  @BeforeEach
  void requireDocker() {
    UnpackedRelease.requireDocker();
  }

  @AfterEach
  void removeContainersAndImages() {
    folders.forEach(each -> release.removeContainersAndImages(each));
    if (!folders.isEmpty()) {
      sh("docker volume rm --force " + shopVolume);
    }
  }

  @Test
  void noEmailIsLostOrDoubledWithoutADeadLetterThatNamesIt() throws Exception {
    initAndStart();
    assertThat(ServiceClient.of(shop.service()).call("POST", "/payments", Map.of()).status())
        .isEqualTo(401);
    crashRelay();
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
    kabar("doctor --strict");

    if (PROOF) {
      upgrade();
    }
    sell("row-after");
    payAndReceive("after");
    awaitEmail("row-after");
    kabar("notifications pause --reason test");
    pay("unsent");
    sell("row-unsent");
    eventually()
        .until(() -> inShop("select id from kabar_outbox where status <> 'done'").isBlank());
    sh("docker compose kill order-service");
    sell("row-outage");
    insertRow("shipment", "{\"orderNumber\": \"row-after\", \"reference\": \"S\"}");

    sh("docker compose down --volumes --timeout 1");
    enter(Files.createDirectory(home.resolve("new server")));
    assertThat(run("kabar restore '%s'".formatted(backup))).satisfies(failsWith("--yes"));
    assertThat(folder).isEmptyDirectory();
    restoreAndAccountForEveryEmail(backup, "new");

    if (PROOF) {
      // Now with the volumes intact, and a container removed as for a database that cannot start.
      sh("docker compose rm --stop --force notifications-db");
      assertThat(restoreAndAccountForEveryEmail(backup, "newer", "new", "row-outage", "row-after"))
          .contains("Saved the current state");
    }
    backUpWithAnInvalidComposeFile();
    assertThat(run("kabar doctor --strict")).satisfies(failsWith("unknown outcome"));
    kabar("dead-letters --cause OUTCOME_UNKNOWN --discard checked");
    kabar("doctor --strict");

    kabar("status");
    sh("docker compose stop orders-db"); // Docker needs minutes to notice the consequence
    assertThat(run("kabar status").output()).containsPattern("(?i)order-service.* not.ready");
  }

  private void initAndStart() throws IOException {
    release = UnpackedRelease.in(home.resolve("first"));
    folder = home;
    JsonNode created =
        json(
            """
            init server --shop-name Toko --from toko@toko.example --currency EUR --time-zone UTC \
            --provider smtp --smtp-host mail --smtp-port 1025 \
            --orders-port %s --operator-port %s --webhook-port %s\
            """
                .formatted(ordersPort, Ports.free(), Ports.free()));
    enter(home.resolve("server"));
    addMailServer();
    addShopDatabase();
    sh("docker compose up -d --wait");
    shop =
        ServiceClient.of(URI.create("http://127.0.0.1:" + ordersPort))
            .withTimeout(Duration.ofMinutes(1))
            .with("Authorization", "Bearer " + created.required("key").asString());
  }

  /** Its messages are outside the volumes, and a backup carries this file to the new server. */
  private void addMailServer() throws IOException {
    Files.writeString(
        folder.resolve("compose.override.yaml"),
        """
        services:
          mail:
            image: eclipse-temurin:25-jre
            entrypoint: [/mailpit, --database=/mail/mailpit.db, --disable-version-check, --smtp-disable-rdns, --block-remote-css-and-fonts]
            user: "%s"
            volumes: ["%s:/mailpit:ro", "%s:/mail"]
            ports: ["127.0.0.1:%s:8025"]
        """
            .formatted(
                Files.getAttribute(home, "unix:uid"),
                ExternalProgram.require("mailpit").toRealPath(),
                Files.createDirectory(home.resolve("mail")),
                mailpit.getPort()));
  }

  /** Its volume is external, so it outlives those of Kabar. */
  private void addShopDatabase() throws IOException {
    Path override = folder.resolve("compose.override.yaml");
    Files.writeString(
        override,
        Files.readString(override)
            + """
          shop:
            image: postgres:18-alpine
            environment: {POSTGRES_PASSWORD: shop}
            volumes: ["shop:/var/lib/postgresql"]
          order-service:
            environment:
              ORDERS_SHOP_OUTBOX_URL: jdbc:postgresql://shop:5432/postgres
              ORDERS_SHOP_OUTBOX_USERNAME: postgres
              ORDERS_SHOP_OUTBOX_PASSWORD: shop
        volumes:
          shop: {external: true, name: %s}
        """
                .formatted(shopVolume));
    sh("docker volume create %s && docker compose up -d shop".formatted(shopVolume));
    eventually()
        .until(
            () ->
                run("docker compose exec -T shop pg_isready --host=127.0.0.1 </dev/null").code()
                    == 0);
    inShop(Files.readString(Path.of("../examples/sql/postgresql.sql")));
  }

  private void sell(String order) {
    insertRow(
        "payment",
        "{\"orderNumber\": \"%1$s\", \"customerEmail\": \"%1$s@table.example\", \"totalAmount\": 1500}"
            .formatted(order));
  }

  private void insertRow(String type, String payload) {
    inShop("insert into kabar_outbox (type, payload) values ('%s', '%s')".formatted(type, payload));
  }

  private String inShop(String sql) {
    return sh(
        "docker compose exec -T shop psql -qAt --username=postgres --set=ON_ERROR_STOP=on <<'SQL'\n"
            + sql
            + "\nSQL");
  }

  /** Docker takes `docker kill` for a deliberate stop, so the signal comes from a neighbor. */
  private void crashRelay() {
    String relay = sh("docker compose ps --quiet outbox-relay").strip();
    sh(
        "docker run --rm --network none --pid container:%s --user 10001 --entrypoint sh postgres:18-alpine -c 'kill -SEGV 1' || test $? = 137"
            .formatted(relay));
    String state = "docker inspect -f '{{.RestartCount}} {{.State.Health.Status}}' " + relay;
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
        .hasSize(3);
    assertThat(run("'%s/bin/kabar' upgrade".formatted(first))).satisfies(failsWith("To go back"));
  }

  /** Follows the steps that the restore prints, and returns its output. */
  private String restoreAndAccountForEveryEmail(Path backup, String newOrder, String... alsoLost) {
    List<String> unknown =
        new ArrayList<>(
            List.of(
                "waiting", "between", "after", "unsent", "row-between", "row-after", "row-unsent"));
    unknown.addAll(List.of(alsoLost));
    String output = kabar("restore --yes '%s'".formatted(backup));
    assertThat(output)
        .contains(
            "report again", "Sending is paused", "has every event of the backup", "cannot check");
    kabar("notifications resume --reason test");

    List.copyOf(paidAt.keySet()).forEach(this::pay);
    payAndReceive(newOrder);

    eventually()
        .untilAsserted(
            () ->
                assertThat(
                        json("dead-letters list --cause OUTCOME_UNKNOWN --state OPEN")
                            .required("letters")
                            .valueStream())
                    .extracting(letter -> letter.required("orderNumber").asString())
                    .containsExactlyInAnyOrderElementsOf(unknown));
    eventually().alias("the shipment of a recovered order").until(() -> emails("row-after") > 1);
    assertThat(run("kabar doctor --strict")).satisfies(failsWith("cannot check"));
    assertThat(json("reconcile --accept-restore --wait 120").at("/balance/waiting").asInt())
        .isZero();
    assertThat(paidAt.keySet())
        .allSatisfy(
            order -> assertThat(emails(order)).as(order).isEqualTo(order.equals("unsent") ? 0 : 1));
    assertThat(List.of("row-before", "row-between", "row-after", "row-unsent", "row-outage"))
        .map(this::emails)
        .containsExactly(1, 1, 2, 0, 1);
    return output;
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

  private void payAndReceive(String order) {
    pay(order);
    awaitEmail(order);
  }

  private void awaitEmail(String order) {
    eventually().alias(order).until(() -> emails(order) > 0);
  }

  private int emails(String order) {
    return ServiceClient.of(mailpit)
        .get(
            "/api/v1/search?query=to:"
                + order
                + (order.startsWith("row-") ? "@table.example" : "@example.com"))
        .required("messages")
        .size();
  }

  private void enter(Path server) {
    folder = server;
    folders.add(server);
  }

  private JsonNode json(String arguments) {
    return JsonMapper.shared().readTree(kabar(arguments + " --json"));
  }

  private String kabar(String arguments) {
    return sh("kabar " + arguments);
  }

  private String sh(String script) {
    return release.sh(folder, script);
  }

  private Programs.Result run(String script) {
    return release.run(folder, script);
  }

  private static Consumer<Programs.Result> failsWith(String text) {
    return result -> {
      assertThat(result.text()).contains(text);
      assertThat(result.code()).isNotZero();
    };
  }

  private static ConditionFactory eventually() {
    return await().pollInterval(Duration.ofSeconds(1)).atMost(Duration.ofMinutes(5));
  }
}
