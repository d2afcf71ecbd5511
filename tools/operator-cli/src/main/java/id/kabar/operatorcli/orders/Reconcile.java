package id.kabar.operatorcli.orders;

import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.output.CutOff;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.output.Times;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.operatorcli.request.PointInTime;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

@Command(
    name = "reconcile",
    description = {
      "Show whether every event that should cause an email is accounted for.",
      "Exits with 1 if an event is or may be missing, reconciliation is not running, a restore has left a period unchecked, or the shop's outbox has failed or late rows or cannot be read."
    })
public final class Reconcile implements Callable<Integer> {

  @Mixin private OperatorCall call = new OperatorCall();
  @Mixin private Period period = new Period();

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "Wait up to this long for a new run that finds no unread or missing event.")
  private int waitSeconds;

  @Option(
      names = "--accept-restore",
      description =
          "Only stop naming the period that a restore left unchecked. This declares nothing, and resumes nothing.")
  private boolean acceptRestore;

  @Option(
      names = "--finish-restore",
      description =
          "Wait for the recovery from a restore, ask what Kabar cannot know, and end the restore's pause. Reads the answers from standard input. Each wait lasts up to five minutes, or as long as --wait says.")
  private boolean finishRestore;

  private boolean balanced;
  private List<String> shopFaults = List.of();

  /** The events to count, by the time at which they occurred. */
  static final class Period extends OperatorCall.Request {

    @Option(
        names = "--from",
        paramLabel = "TIME",
        description = "Start of the period: " + PointInTime.EXAMPLES + ".")
    @Nullable Instant from;

    @Option(names = "--to", paramLabel = "TIME", description = "End of the period, exclusive.")
    @Nullable Instant to;
  }

  @Override
  public Integer call() {
    if (waitSeconds < 0) {
      throw new IllegalArgumentException("--wait must not be negative.");
    }
    if (finishRestore) {
      return finishRestore();
    }
    if (acceptRestore) {
      try (Deployment deployment = call.deployment()) {
        deployment.operator(OperatorApi.ORDER_SERVICE).post("/shop-outbox/accept-restore", null);
      }
      if (!call.printsJson()) {
        Terminal.good("Accepted the restore.");
      }
    }
    call.execute("/reconciliation", this::fetch, this::print);
    return balanced && shopFaults.isEmpty() ? 0 : 1;
  }

  private int finishRestore() {
    if (acceptRestore || call.printsJson() || period.from != null || period.to != null) {
      throw new IllegalArgumentException(
          "--finish-restore cannot be combined with --accept-restore, --from, --to or --json.");
    }
    try (Deployment deployment = call.deployment()) {
      var recovery =
          new RestoreRecovery(
              deployment.operator(OperatorApi.NOTIFICATION_SERVICE),
              deployment.operator(OperatorApi.ORDER_SERVICE),
              /* tableIsWhole= */ true,
              waitSeconds == 0 ? RestoreRecovery.TIMEOUT : Duration.ofSeconds(waitSeconds));
      if (recovery.await()
          && recovery.finish(
              prompt -> String.valueOf(IO.readln(prompt)).strip().toLowerCase(Locale.ROOT),
              () -> Terminal.caution("Take a new backup."))) {
        return 0;
      }
      Terminal.caution(
          "Any pause stays. To finish a restore, run `./kabar reconcile --finish-restore` again.");
      return 1;
    }
  }

  private JsonNode fetch(ServiceClient service) {
    var watch = new ReconciliationWatch(service, period.query());
    boolean caughtUp = waitSeconds == 0 || watch.awaitCaughtUp(Duration.ofSeconds(waitSeconds));
    JsonNode report = watch.report();
    balanced = caughtUp && ReconciliationWatch.isBalanced(report) && !report.hasNonNull("gap");
    shopFaults = new ShopBacklog(report.path("shopOutbox")).faults();
    return report;
  }

  private void print(JsonNode report) {
    JsonNode balance = report.required("balance");
    Terminal.title(
        "Events from %s to %s",
        Times.exact(balance.path("from").stringValue("the oldest retained")),
        Times.exact(balance.path("to").stringValue("the last run")));
    Terminal.info("%9s  expected", balance.path("expected"));
    Terminal.info("%9s  sent", balance.path("sent"));
    Terminal.info(
        "%9s  waiting (%s in the outbox, %s unread in Kafka, %s queued)",
        balance.path("waiting"),
        balance.path("unpublished"),
        balance.path("unread"),
        balance.path("queued"));
    Terminal.info("%9s  dead letters", balance.path("deadLetters"));
    Terminal.info(
        "%9s  closed without a recorded send (%s discarded or expired, %s erased)",
        balance.path("notSent"), balance.path("discarded"), balance.path("erased"));
    Terminal.info(
        "%9s  missing (%s were missing and have been recovered)",
        balance.path("missing"), balance.path("recovered"));
    new ShopBacklog(report.path("shopOutbox")).printCounts();
    JsonNode rejected = report.path("rejectedReports");
    Terminal.info(
        "%9s  rejected reports, which never became events (`kabar rejected`)",
        rejected.path("open").asString("unknown"));
    Terminal.info(
        "Reconciled since %s; last run: %s",
        Table.text(report, "coveredFrom"),
        Times.exact(report.path("lastRunAt").stringValue("none")));
    for (JsonNode event : report.path("missingEvents")) {
      Terminal.caution(
          "Missing: event %s; see `kabar order %s`",
          event.path("eventId").asString(), event.path("orderId").asString());
    }
    CutOff.of(report.path("missingEvents"), balance.path("missing").asLong(0), "missing events");
    report
        .at("/ledger/lastRewindAt")
        .stringValueOpt()
        .map(Times::exact)
        .ifPresent(
            at ->
                Terminal.caution(
                    "The notifications database was restored to an earlier state (detected at %s).%s",
                    at,
                    balance.path("deadLetters").asLong() > 0
                        ? " Resolve any open OUTCOME_UNKNOWN dead letters."
                        : ""));
    RejectedReports.print(rejected, 10);
    if (!report.at("/ledger/verified").asBoolean()) {
      Terminal.caution(
          "Sending is suspended until the ledger is verified, which requires Kafka and the database.");
    }
    if (report.hasNonNull("gap")) {
      Terminal.error(
          "Events from %s to %s expired before they were reconciled, so emails of that period may be missing. Compare its orders with the provider's log, and check later events with --from.",
          Table.text(report, "gap/from"), Table.text(report, "gap/to"));
    }
    if (report.at("/shopOutbox/failed").asLong(0) > 0) {
      new ShopBacklog(report.path("shopOutbox")).printRows();
    }
    shopFaults.forEach(fault -> Terminal.error("%s", fault));
    if (!shopFaults.isEmpty() && ReconciliationWatch.isBalanced(report)) {
      return;
    }
    if (balanced && rejected.path("open").asInt(0) > 0) {
      Terminal.caution(
          "No event is missing, but the customers of the rejected reports got no email.");
    } else if (balanced) {
      Terminal.good("No event is missing.");
    } else if (!report.hasNonNull("gap") || !ReconciliationWatch.isBalanced(report)) {
      Terminal.error(
          "%s",
          report
              .path("problem")
              .stringValue("Reconciliation has not caught up yet; retry with --wait 120."));
    }
  }
}
