package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.Service;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.serviceclient.Programs;
import id.kabar.systemtests.Shop.Purchase;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Executes the commands of docs/operations/backup-and-failover.md with the services' own roles. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
class BackupRunbookIT {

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
    execute(kabar, "Back up");
    emails.resume();
    orders.addAll(emails.buy(3));
    kabar.awaitConsumed();
    emails.pause();
    orders.addAll(emails.buy(3));
    emails.awaitWaiting(3);

    kabar.stop(NOTIFICATION);
    restore(kabar, "notifications");
    execute(kabar, "If Kafka was restored too");
    kabar.start(NOTIFICATION);
    emails.resume();

    assertThat(emails.awaitBalance(from, 9).required("recovered").asInt()).isPositive();
    assertThat(orders).allMatch(each -> emails.sentFor(each) == 1);
    assertThat(execute(kabar, "Check the result"))
        .contains("restored to an earlier state", "No event is missing");
  }

  @Test
  void paymentsAreReconciledAfterRestoringTheOrdersBackup(Kabar kabar) throws Exception {
    Emails emails = new Emails(kabar);
    Instant from = Instant.now();
    List<Purchase> orders = new ArrayList<>(emails.buy(2));
    kabar.awaitConsumed();
    Kabar.patiently("the reader has polled").until(kabar.databases()::hasNotedAReportOverHttp);
    execute(kabar, "Back up");

    kabar.scale(Kabar.RELAY, 0);
    kabar.stop(Kabar.ORDER_SERVICE);
    restore(kabar, "orders");
    kabar.heal();
    Script.Run unchecked = Script.run(kabar, "./kabar", "reconcile");
    Script.Run accepted = Script.run(kabar, "./kabar", "reconcile", "--accept-restore");
    assertThat(unchecked.output()).contains("cannot check");
    assertThat(accepted.output()).contains("expected").doesNotContain("cannot check");
    orders.addAll(emails.buy(2));

    emails.awaitBalance(from, 4);
    assertThat(orders).allMatch(each -> emails.sentFor(each) == 1);
  }

  @Test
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
    execute(kabar, "Back up");
    restore(kabar, "notifications");
    kabar.broker().deleteGroup("notification-service-ledger");
    execute(kabar, "Move to new servers");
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
  private void restore(Kabar kabar, String database) throws IOException, InterruptedException {
    String url =
        "postgresql://%1$s:%1$s@127.0.0.1:%2$s/%3$s"
            .formatted(PostgresServer.SUPERUSER, kabar.stack().port(Service.POSTGRES), database);
    List<String> before = objectsOf(url);
    execute(kabar, "Restore " + database);
    assertThat(objectsOf(url)).isNotEmpty().isEqualTo(before);
  }

  private static List<String> objectsOf(String url) {
    return Programs.output("pg_dump", "--schema-only", url)
        .lines()
        .filter(line -> line.matches("(-- Name:|GRANT|REVOKE) .*"))
        .toList();
  }

  /** Runs the first shell block under a heading. */
  private String execute(Kabar kabar, String heading) throws IOException, InterruptedException {
    Matcher block =
        Pattern.compile("(?ms)^#+ " + heading + "$.*?^```sh\n(.+?)^```$")
            .matcher(
                Files.readString(
                    Script.CHECKOUT.resolve("docs/operations/backup-and-failover.md")));
    assertThat(block.find()).as(heading).isTrue();
    String server = "postgresql://%1$s:%1$s@127.0.0.1:" + kabar.stack().port(Service.POSTGRES);
    Script.Run run =
        Script.run(
            kabar,
            "env",
            "ORDERS_SERVER=" + server.formatted("order_service"),
            "NOTIFICATIONS_SERVER=" + server.formatted("notification_service"),
            "BACKUPS=" + backups,
            "PATH=" + Script.CHECKOUT + ":" + System.getenv("PATH"), // the page writes `kabar`
            "sh",
            "-euc",
            block.group(1));
    assertThat(run.code()).as(run.output()).isZero();
    return run.output();
  }
}
