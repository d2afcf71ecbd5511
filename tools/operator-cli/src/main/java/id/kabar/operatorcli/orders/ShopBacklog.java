package id.kabar.operatorcli.orders;

import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The field {@code shopOutbox} of the reconciliation report. */
record ShopBacklog(JsonNode json) {

  boolean isEnabled() {
    return json.path("enabled").asBoolean(false);
  }

  /** Whether rows are not being applied. Unlike a failed row, this can end without an operator. */
  boolean isStalled() {
    return json.hasNonNull("problem") || json.path("late").asBoolean(false);
  }

  /** A sentence for each reason why a committed report has caused no email. */
  List<String> faults() {
    List<String> faults = new ArrayList<>();
    if (json.hasNonNull("unchecked")
        && !json.hasNonNull("problem")) { // or the table may yet have them
      faults.add(
          uncheckedPeriod()
              + " Unless sending is paused, run `kabar notifications pause --reason restore`. Only then have the shop report that period again, and run `kabar reconcile --finish-restore`. If a restore on one server has paused sending, finish with `kabar restore FILE --continue` instead.");
    }
    if (json.isNull()) {
      faults.add(
          "order-service did not respond, so the shop's outbox and earlier restores were not checked. Repeat this when it is available.");
    }
    if (json.hasNonNull("problem")) {
      faults.add("The shop's outbox cannot be checked: " + json.get("problem").asString());
    }
    if (isStalled()) {
      faults.add("Rows of the shop's outbox are late; run `kabar doctor`.");
    }
    if (json.path("failed").asLong(0) > 0) {
      faults.add(
          "Rows of the shop's outbox have failed, so their customers may have no email; retry or dismiss them with `kabar shop-outbox`.");
    }
    return faults;
  }

  String uncheckedPeriod() {
    return "A restore may have lost reports from %s to %s that Kabar cannot check, such as those over HTTP."
        .formatted(Table.text(json, "unchecked/from"), Table.text(json, "unchecked/to"));
  }

  void printCounts() {
    if (isEnabled()) {
      printCount("waiting", "oldestWaitingSeconds");
      printCount("failed", "oldestFailedSeconds");
    }
  }

  private void printCount(String status, String oldest) {
    Terminal.info(
        "%9s  %s in the shop's outbox%s",
        json.hasNonNull("problem") ? "unknown" : json.path(status),
        status,
        json.hasNonNull(oldest) ? " (oldest: " + age(json.get(oldest).asLong()) + ")" : "");
  }

  void printRows() {
    JsonNode rows = json.path("rows");
    if (rows.isEmpty()) {
      return;
    }
    Table table = new Table("ID", "STATUS", "TYPE", "ORDER", "CREATED", "ERROR");
    for (JsonNode row : rows) {
      table.row(
          row.path("id"),
          Table.text(row, "status"),
          Table.text(row, "type"),
          Table.text(row, row.hasNonNull("orderNumber") ? "orderNumber" : "reference"),
          Table.localTime(row, "createdAt"),
          Table.text(row, "error"));
    }
    table.print();
    long others = json.path("waiting").asLong() + json.path("failed").asLong() - rows.size();
    if (others > 0) {
      Terminal.info("%s newer rows are not shown.", others);
    }
  }

  private static String age(long seconds) {
    Duration age = Duration.ofSeconds(seconds);
    if (age.toMinutes() < 2) {
      return seconds + " s";
    }
    return age.toHours() < 2 ? age.toMinutes() + " min" : age.toHours() + " h";
  }
}
