package id.kabar.operatorcli.emails;

import static id.kabar.operatorcli.deployment.OperatorApi.NOTIFICATION_SERVICE;
import static id.kabar.operatorcli.output.Table.sentence;
import static id.kabar.operatorcli.output.Table.text;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonIgnore;
import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.DeploymentOption;
import id.kabar.operatorcli.output.CutOff;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.operatorcli.request.PointInTime;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "dead-letters",
    synopsisSubcommandLabel = "[COMMAND]",
    description = {
      "Inspect, replay or discard emails that could not be sent.",
      "Without a subcommand, counts the open dead letters by cause."
    })
public final class DeadLetters implements Callable<Integer> {

  private static final String PATH = "/dead-letters";

  @Mixin private DeploymentOption on = new DeploymentOption();

  @Mixin private Filter filter = new Filter();

  @Option(
      names = "--await",
      description = "Wait until at least this many are open.",
      paramLabel = "N")
  private int awaited;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Timeout for --await (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 120;

  @Option(names = "--discard", description = "Discard the counted dead letters with this reason.")
  private @Nullable String reason;

  @Override
  public Integer call() {
    try (Deployment deployment = on.deployment()) {
      ServiceClient service = deployment.operator(NOTIFICATION_SERVICE);
      Polling.until(
          Duration.ofSeconds(timeoutSeconds),
          Duration.ofMillis(250),
          () -> count(service, filter.cause) >= awaited);
      JsonNode selected = null;
      if (reason != null) { // spares the emails that fail after the count
        selected = service.post(PATH + "/discard", request().put("dryRun", true));
        filter.until = Instant.parse(selected.requiredAt("/counted/until").asString());
      }
      Map<String, Long> causes = causes(service);
      long open = causes.values().stream().mapToLong(Long::longValue).sum();
      Terminal.info(
          open == 0 ? "%s." : "%s: %s",
          Terminal.plural(open, "open dead letter"),
          causes.entrySet().stream()
              .map(each -> each.getValue() + " " + each.getKey())
              .collect(joining(", ")));
      if (open < awaited) {
        Terminal.error("Fewer than %s dead letters after %s s.", awaited, timeoutSeconds);
        return 1;
      }
      if (selected != null) {
        Terminal.info("%s discarded.", discard(service, selected));
      }
    }
    return 0;
  }

  /** Counts the open dead letters by cause, omitting causes without any. */
  private Map<String, Long> causes(ServiceClient service) {
    Collection<String> causes =
        filter.cause == null
            ? service.get(PATH + "/causes").propertyNames()
            : List.of(filter.cause);
    Map<String, Long> counts = new TreeMap<>();
    causes.forEach(cause -> counts.put(cause, count(service, cause)));
    counts.values().removeIf(count -> count == 0);
    return counts;
  }

  private long count(ServiceClient service, @Nullable String cause) {
    ObjectNode request = request();
    if (cause != null) {
      request.put("cause", cause);
    }
    request.put("dryRun", true).put("limit", 1); // counts all, but examines only one
    return service.post(PATH + "/discard", request).required("matched").asLong();
  }

  /** The time up to which a dry run has counted; empty for any other response. */
  private static Optional<Instant> until(JsonNode report) {
    return report.path("counted").optional("until").map(time -> Instant.parse(time.asString()));
  }

  /** Returns how many; a dead letter that is replayed meanwhile is skipped. */
  private long discard(ServiceClient service, JsonNode selected) {
    long discarded = 0;
    long left = selected.required("matched").asLong();
    // By id, because a new bounce has an earlier time. The service limits the ids of one request.
    JsonNode ids = selected.requiredAt("/counted/ids");
    while (!ids.isEmpty()) {
      ObjectNode request = request().put("reason", reason).set("ids", ids);
      discarded += service.post(PATH + "/discard", request).required("discarded").asLong();
      left -= ids.size();
      if (left <= 0) {
        break;
      }
      request = request().put("dryRun", true).put("limit", Math.min(left, ids.size()));
      ids = service.post(PATH + "/discard", request).requiredAt("/counted/ids");
    }
    return discarded;
  }

  private ObjectNode request() {
    return JsonMapper.shared().valueToTree(filter);
  }

  /** Selects dead letters; an omitted option does not restrict them. */
  static class Filter extends OperatorCall.Request {

    @Option(names = "--cause", description = "Filter by cause, such as REJECTED.")
    @Nullable String cause;

    @Option(
        names = "--order",
        description = "Filter by the id of an order or of a standalone email.")
    @Nullable String orderId;

    @Option(names = "--kind", description = "Filter by kind of email, such as receipt.")
    @Nullable String kind;

    @Option(
        names = "--copies",
        description = "Only the shop's copies; `--copies=false` omits them.")
    @Nullable Boolean copies;

    @Option(
        names = "--since",
        description = "Failed at or after this time: " + PointInTime.EXAMPLES + ".")
    @Nullable Instant since;

    @Option(names = "--until", description = "Failed before this time.")
    @Nullable Instant until;
  }

  static final class Reason extends OperatorCall.Request {
    @Option(names = "--reason", description = "Reason for the audit log.")
    @Nullable String reason;
  }

  /** A page of dead letters. */
  static final class Page extends Filter {

    enum State {
      OPEN,
      REPLAYED,
      RESOLVED,
      DISCARDED
    }

    @Option(names = "--state", description = "Filter by state: ${COMPLETION-CANDIDATES}.")
    @Nullable State state;

    @Option(names = "--limit", description = "Page size, up to 500 (default: ${DEFAULT-VALUE}).")
    int limit = 50;

    @Option(
        names = "--after",
        description = "Continue after this id, the `next` value of the previous page.")
    @Nullable Long after;
  }

  /** The dead letters to act on. Without ids or a filter, it requires {@code --all}. */
  static class Selection extends Filter {

    @Parameters(paramLabel = "ID", arity = "0..*", description = "Dead letter ids.")
    @Nullable List<Long> ids;

    @JsonIgnore
    @Option(
        names = "--all",
        description = "Select all open dead letters; required without ids or a filter.")
    boolean all;

    @Option(names = "--limit", description = "Maximum number of dead letters, oldest first.")
    @Nullable Integer limit;

    @Option(names = "--dry-run", description = "Show what would happen and change nothing.")
    boolean dryRun;

    @Option(
        names = "--reason",
        description = "Reason for the audit log; required to discard or force.")
    @Nullable String reason;

    @JsonIgnore
    @Option(names = "--require-match", description = "Exit with 1 if no open dead letter matched.")
    boolean requireMatch;

    /**
     * Prints the last response as JSON, or the first and the last as text. Returns the exit code.
     */
    final int post(
        OperatorCall call,
        String route,
        BiFunction<ServiceClient, JsonNode, JsonNode> followUp,
        BiConsumer<JsonNode, JsonNode> asText) {
      try (Deployment deployment = call.deployment()) {
        ServiceClient service = deployment.operator(NOTIFICATION_SERVICE);
        JsonNode report = service.post(PATH + route, this);
        call.print(
            followUp.apply(service, report),
            last -> {
              asText.accept(report, last);
              until(report)
                  .ifPresent(
                      time -> Terminal.info("To exclude later failures, use --until %s", time));
            });
        if (requireMatch && report.required("matched").asLong() == 0) {
          Terminal.error("No open dead letter matched.");
          return 1;
        }
        return 0;
      }
    }

    final void require() {
      if (!all
          && !Boolean.TRUE.equals(copies)
          && Stream.of(ids, cause, orderId, kind, since, until).allMatch(Objects::isNull)) {
        throw new IllegalArgumentException(
            "Select dead letters by id or with --cause, --order, --kind, --copies, --since, --until or --all.");
      }
    }
  }

  static final class Replay extends Selection {

    @Option(names = "--rate", description = "Maximum replays per second.")
    @Nullable Integer perSecond;

    @Option(
        names = "--force",
        description = "Replay despite the replay limit, a bounce or the risk of a duplicate email.")
    boolean force;
  }

  @Command(description = "List dead letters, newest first.")
  void list(@Mixin OperatorCall call, @Mixin Page page) {
    call.get(PATH + page.query(), DeadLetterList::print);
  }

  @Command(description = "Count dead letters by cause and state.")
  void counts(@Mixin OperatorCall call) {
    call.get(PATH + "/causes");
  }

  @Command(description = "Show a dead letter with its attempts and audit log.")
  void show(
      @Mixin OperatorCall call,
      @Parameters(paramLabel = "ID", description = "Dead letter id.") long id,
      @Option(
              names = "--full",
              description = "Include the customer's address and the headers. This is audited.")
          boolean full) {
    call.list(
        PATH + "/" + id + (full ? "?full=true" : ""),
        it -> CutOff.ifMore(it, "moreHistory", "actions"));
  }

  @Command(description = "List replay jobs, newest first, or show one.")
  void jobs(
      @Mixin OperatorCall call,
      @Parameters(paramLabel = "JOB", arity = "0..1", description = "Replay job id.")
          @Nullable Long job) {
    call.list(
        PATH + "/jobs" + (job == null ? "" : "/" + job), it -> CutOff.before(it.path("next")));
  }

  @Command(
      description = {
        "Retry open dead letters, oldest first.",
        "Waits for the replay job. Interrupting the command does not cancel the job."
      })
  int replay(
      @Mixin OperatorCall call,
      @Mixin Replay replay,
      @Option(
              names = {"-d", "--detach"},
              description = "Do not wait for the job to finish.")
          boolean detach) {
    replay.require();
    if (replay.force && !replay.dryRun) {
      if (replay.reason == null) {
        throw new IllegalArgumentException(
            "--force requires --reason. Add --dry-run to see what it would do.");
      }
      if (replay.ids != null && replay.ids.size() == 1) {
        forceOne(call, replay.ids.getFirst(), replay.reason);
        return 0;
      }
    }
    return replay.post(
        call,
        "/replay",
        (service, report) -> {
          JsonNode job = report.path("job");
          return job.isObject() && !detach ? awaitEnd(service, text(job, "id")) : report;
        },
        (report, last) ->
            ReplayReport.print(report, last.equals(report) ? report.path("job") : last));
  }

  /**
   * Unlike a job, this fails if the dead letter is missing or closed, and can hasten a replayed
   * one.
   */
  private static void forceOne(OperatorCall call, long id, String reason) {
    call.post(
        PATH + "/%s/replay".formatted(id),
        Map.of("force", true, "reason", reason),
        deadLetter ->
            Terminal.info(
                "%s",
                text(deadLetter, "state").equals("OPEN")
                    ? sentence(deadLetter, "Dead letter {id} is still open: {detail}")
                    : sentence(deadLetter, "Dead letter {id} was queued for sending.")));
  }

  private static JsonNode awaitEnd(ServiceClient service, String id) {
    String shown = "";
    while (true) {
      JsonNode job = service.get(PATH + "/jobs/" + id);
      if (!text(job, "state").equals("RUNNING")) {
        return job;
      }
      String waits = text(job, "waitsFor");
      if (job.hasNonNull("waitsFor") && !waits.equals(shown)) {
        Terminal.note("Replay %s is waiting for %s.", id, waits);
      }
      shown = waits;
      Polling.pause(Duration.ofMillis(300));
    }
  }

  @Command(description = "Close dead letters permanently without sending their emails.")
  int discard(@Mixin OperatorCall call, @Mixin Selection selection) {
    if (selection.reason == null && !selection.dryRun) {
      throw new IllegalArgumentException("Discarding dead letters requires --reason.");
    }
    selection.require();
    return selection.post(
        call, "/discard", (_, report) -> report, (report, _) -> printDiscarded(report));
  }

  private static void printDiscarded(JsonNode report) {
    Terminal.info(
        "%s %s of %s.",
        report.path("dryRun").asBoolean(false) ? "Would discard" : "Discarded",
        text(report, "discarded"),
        matches(report));
    if (report.path("notLookedAt").asLong(0) > 0) {
      Terminal.info(sentence(report, "Beyond the limit: {notLookedAt}."));
    }
  }

  static String matches(JsonNode report) {
    return Terminal.plural(report.path("matched").asLong(0), "matching open dead letter");
  }

  @Command(description = "Record that emails with an unknown outcome arrived; they count as sent.")
  int arrived(@Mixin OperatorCall call, @Mixin Selection selection) {
    selection.require();
    return selection.post(
        call,
        "/arrived",
        (_, report) -> report,
        (report, _) -> printArrivals(report, selection.ids != null));
  }

  private static void printArrivals(JsonNode report, boolean byId) {
    long matched = report.path("matched").asLong(0);
    long arrived = report.path("arrived").asLong(0);
    long left = report.path("notLookedAt").asLong(0);
    Terminal.info(
        "%s as arrived: %s of %s.",
        report.path("dryRun").asBoolean(false) ? "Would be recorded" : "Recorded",
        arrived,
        matches(report));
    if (matched > arrived + left) {
      Terminal.info(
          byId
              ? "Skipped, because their outcome is known or another request changed them: %s."
              : "Skipped, because their cause is not OUTCOME_UNKNOWN or another request changed them: %s. Pass the ids of those that arrived.",
          matched - arrived - left);
    }
    if (left > 0) {
      Terminal.info("Beyond the limit: %s. Repeat the command with --cause OUTCOME_UNKNOWN.", left);
    }
  }

  @Command(description = "Cancel a replay job; its remaining dead letters stay open.")
  void cancel(
      @Mixin OperatorCall call,
      @Parameters(paramLabel = "JOB", description = "Replay job id.") long job,
      @Mixin Reason reason) {
    call.post(PATH + "/jobs/%s/cancel".formatted(job), reason);
  }
}
