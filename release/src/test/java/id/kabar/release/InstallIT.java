package id.kabar.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import id.kabar.localstack.servers.Java;
import id.kabar.testservers.ExternalProgram;
import id.kabar.testservers.MarkdownLinks;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each way to install Kabar begins in an empty folder and ends with an order that was mailed. */
@Tag("slow")
class InstallIT {

  private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final Pattern FIRST_COMMANDS = Pattern.compile("(?s)```sh\n(.*?)```");

  @TempDir private Path folder;

  private record Run(int code, String output) {

    List<String> linesAfter(String prefix) {
      return output
          .lines()
          .filter(line -> line.startsWith(prefix))
          .map(line -> line.substring(prefix.length()))
          .toList();
    }
  }

  @BeforeEach
  void letOthersIn() throws IOException {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @Test
  @OnlyInProof(
      name = "one-server",
      coveredBy = {"ReadmeIT", "InstallIT"})
  void cloneStartsWithTheFirstCommandOfTheReadme() throws Exception {
    if (!Files.exists(CHECKOUT.resolve(".git"))) {
      String reason = "needs a Git repository: use `git clone` instead of a source archive";
      System.out.println("SKIPPED: the start from a clone, which " + reason);
      abort(reason);
    }
    ExternalProgram.require("git");
    Matcher first = FIRST_COMMANDS.matcher(Files.readString(CHECKOUT.resolve("README.md")));
    assertThat(first.find()).isTrue();

    Run installed =
        run(
            """
            set -eu
            git clone --quiet "file://$CHECKOUT" clone
            cd clone
            export KABAR_PORT_OFFSET=700
            trap './kabar down --wipe' EXIT
            %s
            ./kabar demo --orders 1
            """
                .formatted(first.group(1)));

    assertThat(installed.output()).contains("was paid, and its email arrived");
    assertThat(installed.code()).as(installed.output()).isZero();
  }

  /**
   * As root with a user, a network and a Java runtime of its own; others run it as they are, and
   * have a network.
   */
  @Test
  void archiveStartsForAUserWithoutMavenNetworkOrWriteAccess() throws Exception {
    boolean alone = run("unshare --net --mount ip link set lo up").code() == 0;
    if (!alone) {
      System.out.println("SKIPPED: running as another user without a network, which requires root");
    }

    Run installed =
        run(
            """
            set -eu
            mkdir 'Päckchen für 東京' home
            tar xzf "$ARCHIVE" -C 'Päckchen für 東京'
            chmod -R a-w 'Päckchen für 東京'
            "$JAVA_HOME/bin/jlink" --output java --generate-cds-archive --add-modules "$RUNTIME_MODULES"
            cat >order <<'END'
            set -eu
            cd "$HOME"
            kabar=$(echo ../Päckchen*/kabar-*/bin/kabar)
            if [ "$(id -u)" != 0 ] && touch "$(dirname "$kabar")/file" 2>/dev/null; then exit 9; fi
            "$kabar" status || test $? = 3
            ! "$kabar" bench
            "$kabar" email export exported
            test -s exported/en/receipt/body.html
            trap '"$kabar" down' EXIT
            "$kabar" up -d
            "$kabar" demo --orders 1
            test -d .kabar/stack
            templates=$("$kabar" status | sed -n 's/^ *templates  *//p')
            test "$(id -u)" = 0 || test "$templates" -ef .kabar/templates
            mkdir "$templates/en"
            cp -r "$(dirname "$kabar")/../examples/templates/en/low-stock" "$templates/en"
            chmod -R u+w "$templates"
            curl -fsS localhost:8080/emails -H 'Content-Type: application/json' -d @"$templates/en/low-stock/example.json"
            until curl -fsS 'localhost:8089/__admin/inbox?address=warehouse@example.com' | grep 'Low stock'; do
              test $((polls = ${polls:-0} + 1)) -lt 120
              sleep 0.5
            done
            END
            set -- env --ignore-environment HOME="$PWD/home" JAVA_HOME="$PWD/java" PATH=/usr/bin:/bin sh "$PWD/order"
            if [ "$ALONE" = true ]; then
              { cat /etc/passwd; echo "customer:x:54321:54321::$PWD/home:/bin/sh"; } >passwd
              chown 54321:54321 home
              unshare --net --mount sh -euc '
                mount --bind passwd /etc/passwd
                ip link set lo up
                exec setpriv --reuid=54321 --regid=54321 --clear-groups "$@"' sh "$@"
            else
              "$@"
            fi
            """,
            Map.of("ALONE", Boolean.toString(alone)));

    assertThat(installed.output())
        .contains("bin/kabar' up` (local)", "This needs Kabar's sources and a JDK 25")
        .contains("was paid, and its email arrived", "Low stock: Gayo coffee");
    assertThat(installed.code()).as(installed.output()).isZero();
  }

  @Test
  void archiveWritesAServerFolderWithoutTheTestTools() throws Exception {
    Run init =
        run(
            """
            set -eu
            tar xzf "$ARCHIVE" --strip-components=1 --exclude=services
            rm lib/developer-cli.jar lib/embedded-* lib/kafka*
            XDG_CACHE_HOME=$PWD/cache bin/kabar init server --json --shop-name Toko --from toko@toko.example \\
              --currency EUR --time-zone UTC --provider smtp --smtp-host mail
            """);

    assertThat(init.code()).as(init.output()).isZero();
    assertThat(folder.resolve("server/compose.yaml")).exists();
  }

  @Test
  void archiveContainsEveryPageThatItsManualLinksTo() throws Exception {
    assertThat(run("tar xzf \"$ARCHIVE\" --strip-components=1 --exclude='*.jar'").code()).isZero();

    assertThat(folder.resolve("docs/guides/mail-server.md")).exists();
    assertThat(folder.resolve("templates")).as("which Compose mounts").isDirectory();
    assertThat(folder.resolve("integrations/django")).isDirectoryContaining("glob:**.whl");
    assertThat(folder.resolve("integrations/php")).isDirectoryContaining("glob:**.zip");
    try (var plugin =
        new ZipFile(folder.resolve("integrations/woocommerce/kabar-emails.zip").toFile())) {
      assertThat(plugin.stream().map(ZipEntry::getName))
          .contains(
              "kabar-emails/kabar-emails.php",
              "kabar-emails/languages/kabar-emails.pot",
              "kabar-emails/mysql.sql",
              "kabar-emails/readme.txt",
              "kabar-emails/uninstall.php")
          .allMatch(name -> name.startsWith("kabar-emails/"));
    }
    assertThat(MarkdownLinks.brokenIn(folder)).isEmpty();
  }

  @Test
  @OnlyInProof(
      name = "one-server",
      coveredBy = {"OneServerIT", "ComposeIT"})
  void archiveBuildsAndStartsItsImagesFromAReadOnlyFolder() throws Exception {
    UnpackedRelease.requireDocker();

    Run installed =
        run(
            """
            set -eu
            mkdir 'Päckchen für 東京'
            tar xzf "$ARCHIVE" -C 'Päckchen für 東京'
            cd Päckchen*/kabar-*
            # Names of its own, so that the checkout's images stay as they are; and a quicker start.
            for name in order-service outbox-relay notification-service email-stub; do
              echo "  $name: {image: kabar-install-test/$name, environment: [JAVA_TOOL_OPTIONS=$QUICK_START]}"
            done | sed '1i services:' >compose.override.yaml
            echo "  kafka: {environment: [JAVA_TOOL_OPTIONS=$QUICK_START]}" >>compose.override.yaml
            chmod -R a-w .
            export COMPOSE_PROJECT_NAME=kabar-install-test COMMIT=of-another-repository
            export ORDER_SERVICE_PORT=11180 ORDER_SERVICE_MANAGEMENT_PORT=12180 NOTIFICATION_SERVICE_PORT=12182
            export EMAIL_STUB_PORT=11189 ORDERS_DB_PORT=25532 NOTIFICATIONS_DB_PORT=25533 SHOP_DB_PORT=25534 KAFKA_PORT=29192
            trap 'docker compose down --volumes --timeout 0; docker image rm $(docker compose config --images | grep install-test); chmod -R u+w .' EXIT
            docker compose up --build --detach --wait --quiet-pull --scale outbox-relay=1
            bin/kabar pay --on compose --orders 1
            bin/kabar pay --on compose --orders 1 --shop-outbox
            bin/kabar check --on compose --payments 2
            echo "checkout: $VERSION $(git -C "$CHECKOUT" rev-parse HEAD || echo unknown)"
            docker inspect kabar-install-test/outbox-relay --format \\
              '{{with .Config.Labels}}image: {{index . "org.opencontainers.image.version"}} {{index . "org.opencontainers.image.revision"}}{{end}}'
            docker compose cp order-service:/app/lib - | tar t | sed 's/^/order-service: /'
            docker compose cp outbox-relay:/app/lib - | tar t | sed 's/^/outbox-relay: /'
            """);

    assertThat(installed.code()).as(installed.output()).isZero();
    assertThat(installed.linesAfter("image: "))
        .hasSize(1)
        .isEqualTo(installed.linesAfter("checkout: "));
    assertThat(installed.linesAfter("order-service: "))
        .anyMatch(jar -> jar.contains("hibernate-core"));
    assertThat(installed.linesAfter("outbox-relay: "))
        .anyMatch(jar -> jar.contains("kafka-clients"))
        .noneMatch(jar -> jar.contains("hibernate-core"));
  }

  @Test
  @OnlyInProof(name = "one-server", coveredBy = "ReleasedProviderApiTest")
  void providerBuiltAsTheGuideSaysIsLoadedByTheJarAndByTheImage() throws Exception {
    requireImages();
    Matcher build =
        FIRST_COMMANDS.matcher(
            Files.readString(CHECKOUT.resolve("docs/guides/custom-provider.md")));
    assertThat(build.find()).isTrue();

    Run loaded =
        run(
            """
            set -eu
            PATH=$JAVA_HOME/bin:$PATH
            tar xzf "$ARCHIVE" --strip-components=1
            %s
            # Creates all beans and exits, so it needs neither a database nor Kafka.
            set -- $QUICK_START -Dspring.context.exit=onRefresh -Dspring.flyway.enabled=false -Dspring.kafka.admin.auto-create=false \\
              -Demail.from=no-reply@toko.example -Dnotification.orders.url=http://127.0.0.1:1 \\
              -Demail.provider=mailgun -Dmailgun.domain=mg.toko.example -Dmailgun.api-key=test
            java -XX:+UseSerialGC "$@" -jar services/notification-service.jar
            docker run --rm --network none --volume "$PWD/plugins:/app/plugins:ro" --entrypoint java \\
              "kabar/notification-service:$VERSION" @java.options "$@" -jar app.jar
            """
                .formatted(build.group(1)));

    assertThat(loaded.code()).as(loaded.output()).isZero();
    assertThat(loaded.output().lines())
        .filteredOn(line -> line.contains("Loaded plugin mailgun.jar"))
        .hasSize(2);
  }

  private void requireImages() throws IOException, InterruptedException {
    if (run("docker image inspect \"kabar/order-service:$VERSION\"").code() != 0) {
      throw ExternalProgram.missing(
          "no Docker engine is running or `docker compose build` has not run");
    }
  }

  private Run run(String script) throws IOException, InterruptedException {
    return run(script, Map.of());
  }

  /** Runs it in the empty folder. */
  private Run run(String script, Map<String, String> variables)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile("release", ".log");
    ProcessBuilder shell =
        new ProcessBuilder(List.of("sh", "-c", script))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(output.toFile()); // a pipe would stay open as long as what it starts
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("CHECKOUT", CHECKOUT.toString());
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("QUICK_START", Java.QUICK_START_OPTIONS);
    environment.put("LC_ALL", "C.UTF-8");
    for (String name : List.of("ARCHIVE", "VERSION", "RUNTIME_MODULES")) {
      environment.put(name, System.getProperty(name));
    }
    shell.environment().putAll(environment);
    try {
      Process process = shell.start();
      boolean ended = process.waitFor(PATIENCE);
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
      String text = Files.readString(output, UTF_8);
      assertThat(ended).as("after %s it is not done:%n%s", PATIENCE, text).isTrue();
      return new Run(process.exitValue(), text);
    } finally {
      Files.delete(output);
    }
  }
}
