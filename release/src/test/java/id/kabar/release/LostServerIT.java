package id.kabar.release;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A shop that sells through its table, over SMTP, loses its server twice. Each time, support has
 * corrected an address and erased a customer since the backup, and the owner remembers neither.
 * Before the second loss, support has also resent emails and corrected an unpaid order.
 */
@Tag("slow")
@OnlyInProof(
    name = "one-server",
    coveredBy = {"RestoreRecoveryTest", "ServerRestoreTest", "OneServerIT"})
class LostServerIT extends ServerWithShop {

  /** How many emails each address should have by now. */
  private final Map<String, Integer> expected = new TreeMap<>();

  @Test
  void restoreAsksNothingFromMemoryAndMailsNobodyTwiceOrAtAFormerAddress() throws IOException {
    initAndStart();
    Stream.of("row-typo1", "row-erased1", "row-typo2", "row-erased2").forEach(this::sellAndReceive);
    kabar("backup");

    Path first = workAndLoseTheServer(1);
    enter(Files.createDirectory(home.resolve("new server")));
    String screen = sh(restore(first, "", "echo yes"));

    assertThat(screen)
        .containsOnlyOnce("Type yes")
        .contains("HTTP reports and pauses since the backup are lost", "waiting resend");
    assertThat(screen).contains("reports 2, corrections 1, erasures 1");
    assertRecovered(screen, 1);

    Path second = workAndLoseTheServer(2);
    interruptARestoreThatCannotReadTheTable(second);
    screen = sh(restore(second, "--continue", "true"));

    assertThat(screen)
        .contains("reports 7, corrections 2, erasures 1", "Open bounces: 1.", "row-early")
        .doesNotContain("Type yes");
    finishTheWorkOfSupport();
    assertRecovered(screen, 2);
    kabar("doctor --strict");

    kabar("backup");
    assertThat(kabar("restore --yes '%s'".formatted(lastBackup())))
        .contains("Resumed sending")
        .doesNotContain("Declared the restore again");
    sellAndReceive("row-later");
    assertEmails();
  }

  /** Returns the last backup, which has none of this. */
  private Path workAndLoseTheServer(int loss) throws IOException {
    sellAndReceive("row-sold" + loss);
    sellAndReceive("row-last" + loss);
    kabar(
        "order row-typo%1$s --correct-address --to row-right%1$s@table.example --reason typo"
            .formatted(loss));
    kabar("erase --address row-erased%s@table.example".formatted(loss));
    String outcomes = "select order_number from kabar_outbox where outcome like 'sent %'";
    eventually()
        .until(
            () ->
                inShop(outcomes)
                    .lines()
                    .toList()
                    .containsAll(List.of("row-sold" + loss, "row-last" + loss)));
    if (loss == 2) {
      payAtACorrectedAddress();
      resendFailedEmails();
    }
    sh("docker compose kill order-service outbox-relay notification-service");

    // As if this email had been sent in the last seconds.
    inShop(
        "update kabar_outbox set outcome = null where order_number = 'row-last%s'".formatted(loss));
    for (String order : List.of("row-typo", "row-erased")) {
      insertRow(
          "shipment", "{\"orderNumber\": \"%s%s\", \"reference\": \"S\"}".formatted(order, loss));
    }
    sell("row-outage" + loss);
    if (loss == 2) {
      // As if the outage had lasted two hours.
      insertRow("shipment", "{\"orderNumber\": \"row-early\", \"reference\": \"S\"}");
      inShop(
          "update kabar_outbox set created_at = created_at - interval '2 hours' where payload like '%row-early%'");
      inShop("alter table kabar_outbox rename to unreadable");
    }
    sh("docker compose down --volumes --timeout 1");
    return lastBackup();
  }

  private Path lastBackup() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("backups"))) {
      return files
          .filter(file -> file.toString().endsWith("Z.zip"))
          .max(Path::compareTo)
          .orElseThrow();
    }
  }

  private void payAtACorrectedAddress() {
    String order =
        "{\"orderNumber\": \"row-unpaid\", \"customerEmail\": \"%s@table.example\", \"totalAmount\": 1500%s}";
    insertRow("order", order.formatted("row-unpaid", ", \"payLater\": true"));
    awaitOutcome("row-unpaid", "order", "sent");
    kabar("order row-unpaid --correct-address --to row-moved@table.example --reason typo");
    insertRow("payment", order.formatted("row-moved", ""));
    awaitOutcome("row-unpaid", "payment", "sent");
    expected.putAll(Map.of("row-unpaid", 1, "row-moved", 1));
  }

  /** One resend is sent, and two still wait. */
  private void resendFailedEmails() {
    insertRow(
        "payment",
        "{\"orderNumber\": \"row-rejected\", \"customerEmail\": \"ani@mistyped.test\", \"totalAmount\": 1500}");
    awaitOutcome("row-rejected", "payment", "attention");
    for (String order : List.of("row-resent", "row-bounced")) {
      sellAndReceive(order);
      reportBounce(awaitOutcome(order, "payment", "sent"));
      awaitOutcome(order, "payment", "failed");
    }
    resend("row-resent");
    awaitOutcome("row-resent", "payment", "sent");
    kabar("notifications pause --reason maintenance");
    Stream.of("row-rejected", "row-bounced").forEach(this::resend);
    expected.putAll(Map.of("row-resent-new", 1, "row-rejected-new", 0, "row-bounced-new", 0));
  }

  private void finishTheWorkOfSupport() {
    expected.putAll(Map.of("row-right2", 1, "row-outage2", 1));
    eventually().until(() -> json("notifications status").required("waiting").asInt() == 0);
    assertEmails();
    assertThat(
            inShop(
                "select concat_ws(' ', order_number, status) from kabar_outbox where status <> 'done'"))
        .isEqualToIgnoringNewLines("row-early waiting");
    assertThat(json("dead-letters list --state OPEN").findValuesAsString("orderNumber"))
        .containsExactlyInAnyOrder("row-last2", "row-rejected", "row-bounced");

    for (String order : List.of("row-rejected", "row-bounced")) {
      resend(order);
      awaitOutcome(order, "payment", "sent");
      expected.put(order + "-new", 1);
    }
    sell("row-early");
    awaitOutcome("row-early", "shipment", "sent");
    expected.put("row-early", 2);
  }

  private void resend(String order) {
    kabar("order %1$s --resend --to %1$s-new@table.example --reason typo".formatted(order));
  }

  /** Returns the event id. */
  private String awaitOutcome(String order, String type, String outcome) {
    String query =
        "select outcome from kabar_outbox where order_number = '%s' and type = '%s'"
            .formatted(order, type);
    return eventually()
        .alias(query)
        .until(() -> inShop(query).strip(), text -> text.startsWith(outcome + " "))
        .split(" ", 3)[1];
  }

  private void interruptARestoreThatCannotReadTheTable(Path backup) {
    String controlC =
        "echo yes; until grep -qsE 'Waiting for recovery|Script done' '%s'; do sleep 1; done; printf '\\003'"
            .formatted(home.resolve("screen"));
    sh("rm '%s'".formatted(home.resolve("screen")));
    expected.putAll(Map.of("row-right2", 0, "row-outage2", 0));

    assertThat(run(restore(backup, "", controlC))).satisfies(failsWith("Waiting for recovery"));

    inShop("alter table unreadable rename to kabar_outbox");
    eventually().until(() -> json("notifications waiting").toString().contains("OrderShipped"));
    assertThat(kabar("notifications status"))
        .contains("Sending is paused by the restore", "--continue");
    assertEmails();
  }

  private void assertRecovered(String screen, int loss) {
    assertThat(screen)
        .contains("counting the shop's copies too: 1.", "Resumed sending", "Wrote ")
        .doesNotContain("may be lost");
    expected.putAll(Map.of("row-right" + loss, 1, "row-outage" + loss, 1));
    eventually().until(() -> json("notifications status").required("waiting").asInt() == 0);

    var unknown = json("dead-letters list --state OPEN").required("letters");
    assertThat(unknown.findValuesAsString("orderNumber")).containsExactly("row-last" + loss);
    assertThat(kabar("dead-letters list --state OPEN"))
        .contains("Message-ID: <", "Time of its row: ");
    assertThat(json("dead-letters arrived " + unknown.at("/0/id")).required("arrived").asInt())
        .isOne();
    assertThat(json("reconcile --wait 120").at("/balance/waiting").asInt()).isZero();
    assertEmails();
  }

  private void assertEmails() {
    assertThat(expected)
        .allSatisfy((name, count) -> assertThat(emails(name)).as(name).isEqualTo(count));
  }

  private String restore(Path backup, String option, String keys) {
    return UnpackedRelease.onTerminal(
        "kabar restore '%s' %s".formatted(backup, option), keys, home.resolve("screen"));
  }

  private void sellAndReceive(String order) {
    sell(order);
    awaitEmail(order);
    expected.put(order, 1);
  }
}
