package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.Service;
import id.kabar.localstack.ShopDatabase;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.serviceclient.Programs;
import id.kabar.systemtests.Shop.Purchase;
import id.kabar.testservers.ExternalProgram;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Executes the commands of the runbook and of its second page with the services' own roles. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
class BackupRunbookIT {

  private static final String NOTIFICATIONS = "restore.sh \"$NOTIFICATIONS_SERVER";
  private static final String ORDERS = "restore.sh \"$ORDERS_SERVER";
  private static final String FINISH = "--finish-restore";
  private static final String FIRST_PROMPT = "is left to redo";
  private static final String QUESTION = "Has the shop repeated its reports?";

  @TempDir private Path backups;

  @BeforeAll
  static void requireClientPrograms() {
    ExternalProgram.requirePostgresClient();
  }

  /** As on Azure, the services' roles could not create the schema again. */
  @BeforeEach
  void takeTheSchemaFromTheServices(Kabar kabar) throws SQLException {
    for (var each :
        Map.of("orders", "order_service", "notifications", "notification_service").entrySet()) {
      try (Connection superuser = kabar.stack().postgres().connect(each.getKey());
          Statement statement = superuser.createStatement()) {
        statement.execute("alter schema public owner to current_user");
        statement.execute("grant usage, create on schema public to " + each.getValue());
      }
    }
  }

  @Test
  void restoringTheNotificationsBackupLosesAndRepeatsNoEmail(Kabar kabar) throws Exception {
    kabar.scale(NOTIFICATION, 1);
    Emails emails = new Emails(kabar);
    Instant from = Instant.now();
    emails.pause();
    List<Purchase> orders = new ArrayList<>(emails.buy(3));
    emails.awaitWaiting(3);
    backUp(kabar);
    emails.resume();
    orders.addAll(emails.buy(3));
    kabar.awaitConsumed();
    emails.pause();
    orders.addAll(emails.buy(3));
    emails.awaitWaiting(3);

    kabar.stop(NOTIFICATION);
    restore(kabar, "notifications", command(NOTIFICATIONS));
    kabar.start(NOTIFICATION);
    assertThat(finishWithNothingToRepeat(kabar))
        .contains("Sending is paused by operator", "The restore has finished")
        .doesNotContain("Declared the restore again", "Resumed sending");
    emails.resume();

    assertThat(emails.awaitBalance(from, 9).required("recovered").asInt()).isPositive();
    assertThat(orders).allMatch(each -> emails.sentFor(each) == 1);
    assertThat(execute(kabar, "kabar reconcile --wait 120"))
        .contains("restored to an earlier state", "No event is missing");
  }

  @Test
  void paymentsAreReconciledAfterRestoringTheOrdersBackup(Kabar kabar) throws Exception {
    Emails emails = new Emails(kabar);
    Instant from = Instant.now();
    List<Purchase> orders = new ArrayList<>(emails.buy(2));
    kabar.awaitConsumed();
    Kabar.patiently("the reader has polled").until(kabar.databases()::hasNotedAReportOverHttp);
    backUp(kabar);
    JsonNode lastRewind = lastRewind(kabar);

    execute(kabar, command("pause --reason restore"));
    kabar.scale(Kabar.RELAY, 0);
    kabar.stop(Kabar.ORDER_SERVICE);
    restore(kabar, "orders", command(ORDERS));
    kabar.heal();
    orders.addAll(emails.buy(2));

    assertThat(execute(kabar, "printf 'yes\\nyes\\n' | " + command(FINISH)))
        .contains("cannot check", QUESTION, "Resumed sending")
        .doesNotContain("possibly sent");
    assertThat(
            kabar
                .management(NOTIFICATION)
                .get("/reconciliation")
                .at("/shopOutbox/unchecked")
                .isObject())
        .isFalse();
    emails.awaitBalance(from, 4);
    assertThat(orders).allMatch(each -> emails.sentFor(each) == 1);
    assertThat(lastRewind(kabar)).isEqualTo(lastRewind);
  }

  /** No store knows the repeated report, and the provider has no keys that would drop its email. */
  @Test
  @OnlyInProof(
      name = "scenarios",
      coveredBy = {"RestoreScriptIT", "RestoreRecoveryTest"})
  void reportThatIsRepeatedBehindABacklogIsNotMailedAfterADroppedDatabase(Kabar kabar)
      throws Exception {
    kabar.scale(NOTIFICATION, 1);
    Emails emails = new Emails(kabar);
    emails.awaitSent(emails.buy(1));
    kabar.awaitConsumed();
    Kabar.patiently("the reader has polled").until(kabar.databases()::hasNotedAReportOverHttp);
    backUp(kabar);

    kabar.databases().drop("notifications");
    assertThat(Script.run(kabar, "./kabar", "doctor").output())
        .contains("databases/notifications.sql");
    kabar.kill(NOTIFICATION);
    kabar.scale(Kabar.RELAY, 0);
    kabar.stop(Kabar.ORDER_SERVICE);
    String restore = command(NOTIFICATIONS).replace("restore.sh", "restore.sh --declare");
    assertThat(run(kabar, restore).output()).contains("create it with databases/notifications.sql");
    execute(kabar, command("-f databases/notifications.sql"));
    execute(kabar, command(ORDERS));
    execute(kabar, restore);

    var settings = new ConcurrentHashMap<>(Map.of("EMAIL_IDEMPOTENCY_KEYS", "false"));
    kabar.stack().withEach(Service.NOTIFICATION_SERVICE, _ -> settings);
    try {
      kabar.heal();
      assertThat(finishWhileARowIsUnread(kabar))
          .containsSubsequence("Declared the restore again", "Resumed sending");

      Kabar.patiently("the repeated report has an unknown outcome")
          .until(
              () ->
                  kabar
                      .management(NOTIFICATION)
                      .get("/dead-letters?state=OPEN&cause=OUTCOME_UNKNOWN")
                      .findValuesAsString("orderNumber")
                      .contains("repeated"));
      assertThat(kabar.provider().acceptedFor("repeated@example.com")).isZero();
      emails.awaitSent(emails.buy(1));
    } finally {
      settings.clear();
      kabar.stop(NOTIFICATION);
    }
  }

  /** The first prompt appears only if the shop's table may lack support's changes. */
  private String finishWithNothingToRepeat(Kabar kabar) throws Exception {
    Path screen = backups.resolve("screen");
    Process finish = startFinish(kabar, screen);
    try (var keys = new PrintStream(finish.getOutputStream(), true, UTF_8)) {
      awaitOnScreen(finish, screen, "Open bounces");
      Kabar.patiently("a prompt")
          .until(
              () -> Files.readString(screen),
              text -> text.contains(FIRST_PROMPT) || text.contains(QUESTION));
      if (Files.readString(screen).contains(FIRST_PROMPT)) {
        keys.println("yes");
      }
      awaitOnScreen(finish, screen, QUESTION);
      keys.println("never");
      return awaitSuccess(finish, screen);
    } finally {
      finish.descendants().forEach(ProcessHandle::destroy);
      finish.destroy();
    }
  }

  /** The shop repeats a payment at the prompt, and a lock keeps the reader from that row. */
  private String finishWhileARowIsUnread(Kabar kabar) throws Exception {
    Path screen = backups.resolve("screen");
    Process finish = startFinish(kabar, screen);
    try (var keys = new PrintStream(finish.getOutputStream(), true, UTF_8);
        Connection shop = kabar.stack().postgres().connect(ShopDatabase.NAME);
        Statement lock = shop.createStatement()) {
      keys.println("yes");
      awaitOnScreen(finish, screen, QUESTION);
      kabar.freeze(Kabar.ORDER_SERVICE);
      ShopDatabase.Row.of(
              "payment",
              Map.of(
                  "orderNumber",
                  "repeated",
                  "customerEmail",
                  "repeated@example.com",
                  "totalAmount",
                  100))
          .insert(shop);
      shop.setAutoCommit(false);
      lock.execute("select from kabar_outbox where status = 'waiting' for update");
      kabar.thaw(Kabar.ORDER_SERVICE);

      keys.println("yes");
      awaitOnScreen(finish, screen, "Waiting until Kabar has read");
      assertThat(execute(kabar, "kabar notifications status")).contains("paused by the restore");
      assertThat(screen).content().doesNotContain("Declared the restore again");
      shop.rollback();

      return awaitSuccess(finish, screen);
    } finally {
      finish.descendants().forEach(ProcessHandle::destroy);
      finish.destroy();
    }
  }

  private Process startFinish(Kabar kabar, Path screen) throws IOException {
    var builder = new ProcessBuilder(shell(kabar, command(FINISH)));
    builder.environment().putAll(Script.selecting(kabar.stack()));
    return builder.redirectErrorStream(true).redirectOutput(screen.toFile()).start();
  }

  private static String awaitSuccess(Process command, Path screen) throws IOException {
    Kabar.patiently("the command has ended").until(() -> !command.isAlive());
    assertThat(command.exitValue()).as(Files.readString(screen)).isZero();
    return Files.readString(screen);
  }

  private static void awaitOnScreen(Process command, Path screen, String text) {
    Kabar.patiently(text)
        .until(() -> !command.isAlive() || Files.readString(screen).contains(text));
    assertThat(screen).content().contains(text);
  }

  @Test
  @OnlyInProof(
      name = "scenarios",
      coveredBy = {"RestoreScriptIT", "RestoreRecoveryTest"})
  void declaredMoveWithoutKafkasCheckpointPutsNoEmailInDoubt(Kabar kabar) throws Exception {
    kabar.scale(NOTIFICATION, 1);
    Emails emails = new Emails(kabar);
    Instant from = Instant.now();
    emails.awaitSent(emails.buy(1));
    emails.pause();
    List<Purchase> waiting = emails.buy(3);
    emails.awaitWaiting(3);
    JsonNode lastRewind = lastRewind(kabar);

    kabar.stop(NOTIFICATION);
    backUp(kabar);
    kabar.broker().deleteGroup("notification-service-ledger");
    restore(kabar, "notifications", command("restore.sh --moved"));
    kabar.start(NOTIFICATION);
    emails.resume();

    emails.awaitBalance(from, 4);
    assertThat(waiting).allMatch(each -> emails.sentFor(each) == 1);
    assertThat(lastRewind(kabar)).isEqualTo(lastRewind);
  }

  private static JsonNode lastRewind(Kabar kabar) {
    return kabar.management(NOTIFICATION).get("/reconciliation").at("/ledger/lastRewindAt");
  }

  /** The restore skips parts of the dump, which must not include anything that a migration made. */
  private void restore(Kabar kabar, String database, String command)
      throws IOException, InterruptedException {
    String url =
        "postgresql://%1$s:%1$s@127.0.0.1:%2$s/%3$s"
            .formatted(PostgresServer.SUPERUSER, kabar.stack().port(Service.POSTGRES), database);
    List<String> before = objectsOf(url);
    execute(kabar, command);
    assertThat(objectsOf(url)).isNotEmpty().isEqualTo(before);
  }

  private static List<String> objectsOf(String url) {
    return Programs.output("pg_dump", "--schema-only", url)
        .lines()
        .filter(line -> line.matches("(-- Name:|GRANT|REVOKE) .*"))
        .toList();
  }

  private void backUp(Kabar kabar) throws IOException, InterruptedException {
    execute(kabar, command("--file=\"$BACKUPS/orders.dump"));
    execute(kabar, command("--file=\"$BACKUPS/notifications.dump"));
  }

  /** The first line with this text in the shell blocks of the two pages. */
  private static String command(String text) throws IOException {
    Path pages = Script.CHECKOUT.resolve("docs/operations");
    return Pattern.compile("(?ms)^ *```sh\n(.+?)^ *```$")
        .matcher(
            Files.readString(pages.resolve("backup-and-failover.md"))
                + Files.readString(pages.resolve("moves-and-failovers.md")))
        .results()
        .flatMap(block -> block.group(1).lines())
        .filter(line -> line.contains(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError("The runbook has no command with " + text));
  }

  private String execute(Kabar kabar, String command) throws IOException, InterruptedException {
    Script.Run run = run(kabar, command);
    assertThat(run.code()).as(run.output()).isZero();
    return run.output();
  }

  private Script.Run run(Kabar kabar, String command) throws IOException, InterruptedException {
    return Script.run(kabar, shell(kabar, command));
  }

  private String[] shell(Kabar kabar, String command) {
    String server = "postgresql://%1$s:%1$s@127.0.0.1:" + kabar.stack().port(Service.POSTGRES);
    return new String[] {
      "env",
      "ORDERS_SERVER=" + server.formatted("order_service"),
      "NOTIFICATIONS_SERVER=" + server.formatted("notification_service"),
      "ADMIN_SERVER=" + server.formatted(PostgresServer.SUPERUSER),
      "BACKUPS=" + backups,
      "PATH=" + Script.CHECKOUT + ":" + System.getenv("PATH"), // the page writes `kabar`
      "sh",
      "-euc",
      command
    };
  }
}
