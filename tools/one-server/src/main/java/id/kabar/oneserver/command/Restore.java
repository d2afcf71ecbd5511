package id.kabar.oneserver.command;

import id.kabar.oneserver.Release;
import id.kabar.oneserver.RestoreCheck;
import id.kabar.oneserver.ServerRestore;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.orders.ReconciliationWatch;
import id.kabar.operatorcli.orders.ShopBacklog;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServiceClient;
import java.io.Console;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

@Command(
    name = "restore",
    description = {
      "Restore a backup into a server folder, or set up a server from it in an empty folder.",
      "Verifies the file, saves the current state, restores both databases, and starts the release of this command. Emails that may have been sent become dead letters. Can be repeated after a failure."
    })
public final class Restore implements Callable<Integer> {

  private static final Duration RECONCILIATION_TIMEOUT = Duration.ofMinutes(5);

  @Spec private CommandSpec command = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "A file that `kabar backup` wrote.")
  private Path file = Path.of("");

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean confirmed;

  @Option(
      names = "--no-save",
      description = "Do not save the current state first, because a database is damaged.")
  private boolean noSave;

  @Option(
      names = "--shop-restored",
      description =
          "The shop's database has gone back too, so its outbox may lack reports that were mailed.")
  private boolean shopRestored;

  @Option(
      names = "--check",
      description =
          "Only test the file: restore it into temporary databases without a network, and delete them.")
  private boolean check;

  @Override
  public Integer call() {
    if (check) {
      Terminal.good("%s", new RestoreCheck(file, Release.running()).run());
      return 0;
    }
    // Never a server folder further up, whose data the user may not mean to replace.
    Path folder = SharedOptions.of(command).folder().named().orElse(Path.of(""));
    var restore = new ServerRestore(file, folder, Release.running());
    DockerInstallation.warn(System.getenv());
    Terminal.caution("%s", restore.plan());
    if (!confirmed && !confirm()) {
      Terminal.error("Nothing was changed.");
      return 1;
    }
    restore.run(!noSave, shopRestored, () -> printDuties(restore.backedUpAt()));
    Terminal.good(
        "Restored %s. Waiting for reconciliation; then continue with the steps above.", file);
    ServiceClient service =
        restore.folder().deployment().operator(OperatorApi.NOTIFICATION_SERVICE);
    return awaitResult(service) ? 0 : 1;
  }

  private static boolean confirm() {
    Console console =
        Optional.ofNullable(System.console())
            .filter(Console::isTerminal)
            .orElseThrow(
                () ->
                    new IllegalArgumentException("There is no terminal to confirm on. Add --yes."));
    return "yes"
        .equalsIgnoreCase(String.valueOf(console.readLine("Type yes to continue: ")).strip());
  }

  /** Printed before the start, so that the owner has them even if it fails. */
  private static void printDuties(Instant backedUpAt) {
    Terminal.title("What to do once the services are running:");
    Terminal.info(
        """
        1. Once `./kabar reconcile --wait 120` has returned, repeat the erasures, pauses, discards, and corrections by support or over HTTP since %s.
           Repeat corrections before erasures, and use `./kabar erase --former-only` where an erasure kept the order.
           If you made this backup after returning to a snapshot of the server, start at the time of the snapshot instead.
        2. Kabar recovers the rows of the shop's outbox automatically. If `./kabar reconcile` names a period that it cannot check, have the shop report again what happened then.
           Send current addresses, orderedAt, cancelledAt, paidAt, refundedAt and shippedAt: a report dated before this restore may have been mailed, and becomes a dead letter.
           Kabar cannot recognize other reports that it has lost, and may mail them a second time: those without such a time,
           tracking numbers and requested emails. "notify": false records a payment or an order without its email.
           Leave out the customers that you have erased, because a report would store their data again.
        3. Resolve the emails that may have been sent: ./kabar dead-letters list --cause OUTCOME_UNKNOWN --state OPEN --limit 500
           On the support page, choose "It arrived" if the Message-ID is in the mail server's log, and "Send again" if not. Discard what you had discarded before.
           For many, use `./kabar dead-letters discard ID... --reason TEXT` and `./kabar dead-letters replay ID... --force --reason TEXT`.
           An API provider assigns its own Message-ID: search its log by recipient and time instead.
        4. Run `./kabar backup` and `./kabar doctor --strict`. On a new server, set up the reverse proxy and the scheduled backup.
        """,
        backedUpAt);
  }

  private static boolean awaitResult(ServiceClient service) {
    var watch = new ReconciliationWatch(service, "");
    boolean caughtUp = watch.awaitCaughtUp(RECONCILIATION_TIMEOUT);
    JsonNode report = watch.report();
    Terminal.info(
        "Open dead letters with an unknown outcome: %s. Emails still waiting: %s.",
        service.get("/dead-letters/causes").at("/OUTCOME_UNKNOWN/OPEN").asLong(0),
        report.at("/balance/waiting").asLong(0));
    if (service.get("/provider").path("reason").asString("").equals("MANUAL")) {
      Terminal.caution(
          "Sending is paused, as it was in the backup. Run `./kabar notifications resume --reason TEXT` before step 3: waiting emails that may have been sent become dead letters only then.");
    }
    var shop = new ShopBacklog(report.path("shopOutbox"));
    if (!shop.faults().isEmpty()) {
      shop.printRows();
      shop.faults().forEach(fault -> Terminal.caution("%s", fault));
    }
    if (caughtUp) {
      Terminal.good(
          report.hasNonNull("shopOutbox") && shop.faults().isEmpty()
              ? "The ledger is verified, and no event is missing from the backup or the shop's outbox."
              : "The ledger is verified, and has every event of the backup. Later reports may be missing.");
    } else {
      Terminal.error(
          "The data is restored, but reconciliation has not caught up. `./kabar reconcile --wait 120` shows why.");
    }
    return caughtUp;
  }
}
