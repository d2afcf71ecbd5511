package id.kabar.oneserver;

import static id.kabar.operatorcli.output.Table.sentence;
import static id.kabar.operatorcli.output.Table.text;

import id.kabar.operatorcli.orders.ReconciliationWatch;
import id.kabar.operatorcli.orders.ShopBacklog;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The part of a restore in which the services run. It keeps no state, so it can be repeated.
 *
 * @param sql returns the result of a statement as psql prints it
 * @param pausedBy the operator of the restore's own pause
 * @param tableIsWhole false if the shop's table has gone back too, or was written by a version that
 *     kept no corrections, erasures and outcomes in it
 */
public record RestoreRecovery(
    ServiceClient notifications,
    ServiceClient orders,
    BiFunction<Database, String, String> sql,
    String pausedBy,
    boolean tableIsWhole) {

  /** docs/operations/backup-and-failover.md has the same list. */
  static final String STEPS =
      """
      1. First repeat support's address corrections that are newer than the backup, then the erasures and discards. Use their original options, such as `--former-only`. Skip those that Kabar has recovered from the shop's table.
      2. If `./kabar reconcile` names an unchecked period, have the shop report again what happened in that period, while sending is paused. The shop must use the corrected addresses and the original times, and omit erased customers. Repeat the erasures since the backup. Then run `./kabar reconcile --accept-restore`.
      3. If the shop has repeated reports, declare the restore again just before sending resumes, or some customers get a second email. `./kabar restore` declares it and resumes when it finishes. If the shop repeats reports after that, first run `./kabar notifications pause --reason restore`. When the shop has finished, run `docker compose exec notifications-db psql -U notification_service -d notifications -c 'select declare_restore()'`. If sending is paused and should not be, run `./kabar notifications resume --reason TEXT`. Run `./kabar backup`.
      4. Resolve what `./kabar emails --attention` lists, including bounces. Search the provider's log for each email that may have arrived; `./kabar dead-letters list --state OPEN` shows its id and Message-ID. If it is there, run `./kabar dead-letters arrived ID...`, otherwise `./kabar dead-letters replay ID... --force --reason TEXT`. To select all of the shop's copies, which go to your `copy-to` addresses, pass `--copies` instead of ids. Before you resend a bounced email, ask the customer whether a resend has already arrived.
      5. Retry or dismiss the failed rows that `./kabar shop-outbox` lists, and run `./kabar doctor --strict`. On a new machine, set up TLS and the backup schedule again.
      """;

  private static final String WAS_ACCEPTED =
      "select max(at) filter (where action = 'accept-restore') > max(at) filter (where action = 'restore') from outbox_audit";

  /** Prints what was recovered and what was not, and returns whether recovery is complete. */
  public boolean await(Duration timeout) {
    var watch = new ReconciliationWatch(notifications, "");
    Terminal.info(
        "Waiting for recovery. %s", watch.report().at("/shopOutbox/problem").stringValue(""));
    boolean complete = watch.awaitCaughtUp(timeout);
    JsonNode report = watch.report();
    var backlog = new ShopBacklog(report.path("shopOutbox"));
    backlog.printRows();
    backlog.faults().forEach(fault -> Terminal.caution("%s", fault));
    if (!complete) {
      Terminal.error(
          "The data is restored, but reconciliation has not caught up. `./kabar reconcile --wait 120` shows why.");
      printUnsent(report.at("/balance/waiting").asLong(0));
      return false;
    }
    Terminal.good(
        report.hasNonNull("shopOutbox") && backlog.faults().isEmpty()
            ? "The ledger is verified, and no event is missing from the backup or the shop's outbox."
            : "The ledger is verified, and has every event of the backup. Later reports may be missing.");
    printRecovered(backlog.json());
    printUnsent(report.at("/balance/waiting").asLong(0));
    return true;
  }

  private void printRecovered(JsonNode shop) {
    if (shop.path("enabled").asBoolean(false) && shop.hasNonNull("recovered")) {
      String counts = "reports {reports}, corrections {corrections}, erasures {erasures}";
      Terminal.good(
          "Recovered from the shop's table since order-service started: %s.",
          sentence(shop.path("recovered"), counts));
    }
    if (shop.path("waiting").asLong(0) > 0) {
      Terminal.info(
          "Rows that still wait delay no other order. They fail after orders.shop-outbox.max-wait, and can then be dismissed.");
    }
    if (!keptAll(shop)) {
      Terminal.caution("Corrections, erasures or discards since the backup may be lost.");
    }
  }

  private void printUnsent(long waiting) {
    // In this order, an email that becomes a dead letter meanwhile is not missed.
    long doubted = notifications.get("/waiting-emails?limit=1").path("mayHaveBeenSent").asLong(0);
    JsonNode causes = notifications.get("/dead-letters/causes");
    Terminal.info(
        "Waiting emails: %s. May have been sent, counting the shop's copies too: %s. Dead letters with the cause OUTCOME_UNKNOWN: %s.",
        waiting, doubted, causes.at("/OUTCOME_UNKNOWN/OPEN").asLong(0));
    Terminal.info(
        "Open bounces: %s. If support's resend of a failed email was still waiting, it is lost, and `./kabar dead-letters list --state OPEN` shows that email again.",
        causes.at("/BOUNCED/OPEN").asLong(0) + causes.at("/NOT_SENT_BY_PROVIDER/OPEN").asLong(0));
    JsonNode sending = notifications.get("/provider");
    if (text(sending, "manual").equals("PAUSED") && !text(sending, "manualBy").equals(pausedBy)) {
      Terminal.caution(
          "Sending is paused by %s, and stays paused until `./kabar notifications resume --reason TEXT`. Waiting emails become dead letters only then.",
          text(sending, "manualBy"));
    }
  }

  /** The table cannot repeat what was done to a report that it does not have. */
  private boolean keptAll(JsonNode shop) {
    return tableIsWhole
        && !shop.hasNonNull("unchecked")
        && shop.path("keepsChanges").asBoolean(false)
        && shop.path("keepsOutcomes").asBoolean(false);
  }

  /** Whether the restore has left an unchecked period, even if that has been accepted since. */
  public boolean hadUncheckedPeriod() {
    // In this order, a period that is accepted meanwhile is not missed.
    JsonNode shop = notifications.get("/reconciliation").path("shopOutbox");
    return !shop.isObject() // order-service has not responded
        || shop.hasNonNull("unchecked")
        || sql.apply(Database.ORDERS, WAS_ACCEPTED).equals("t");
  }

  /** Prints what a script's operator does before sending resumes. */
  public void printFirstSteps() {
    printStep(1);
    printStep(2);
  }

  /**
   * Ends the restore's own pause and backs up. Returns false if the operator is not ready.
   *
   * @param operator returns the answer to a prompt, in lower case; null for a script, which is
   *     ready but accepts no unchecked period
   * @param nothingRepeated whether the shop is known to have repeated no report
   */
  public boolean finish(
      @Nullable UnaryOperator<String> operator, boolean nothingRepeated, Runnable backUp) {
    JsonNode shop = notifications.get("/reconciliation").path("shopOutbox");
    if (operator != null && !keptAll(shop)) {
      printStep(1);
      String prompt = "Use another terminal. Type yes when nothing is left to repeat: ";
      if (!operator.apply(prompt).equals("yes")) {
        return false;
      }
    }
    if (operator != null && shop.hasNonNull("unchecked")) {
      printStep(2);
      if (operator.apply("Type yes to accept it now, or press Enter for later: ").equals("yes")) {
        orders.post("/shop-outbox/accept-restore", null);
      }
    }
    if (!nothingRepeated && hadUncheckedPeriod()) {
      declareAgain(operator);
    }
    if (text(notifications.get("/provider"), "manualBy").equals(pausedBy)) {
      notifications.post("/provider/resume", Map.of("reason", "the restore has finished"));
      Terminal.good("Resumed sending.");
    }
    backUp.run();
    Terminal.title("The restore has finished. These steps remain:");
    if (operator == null && !keptAll(shop)) {
      printStep(1);
    }
    boolean unchecked =
        notifications.get("/reconciliation").path("shopOutbox").hasNonNull("unchecked");
    if (unchecked) {
      printStep(2);
    }
    if (unchecked || text(notifications.get("/provider"), "manual").equals("PAUSED")) {
      printStep(3);
    }
    printStep(4);
    printStep(5);
    return true;
  }

  /** A repeated report without its original time looks new, so the first declaration misses it. */
  private void declareAgain(@Nullable UnaryOperator<String> operator) {
    String prompt =
        "Press Enter when the shop has finished. The waiting emails then count as possibly sent. If the shop has repeated nothing, as after a move, type skip: ";
    if (operator == null || !operator.apply(prompt).equals("skip")) {
      var _ = sql.apply(Database.NOTIFICATIONS, "select declare_restore()");
      Terminal.good("Declared the restore again, so the waiting emails count as possibly sent.");
    }
  }

  private static void printStep(int number) {
    Terminal.info(STEPS.lines().toList().get(number - 1));
  }
}
