package id.kabar.localstack.command;

import static id.kabar.localstack.Service.NOTIFICATION_SERVICE;
import static id.kabar.localstack.command.Table.sentence;
import static id.kabar.localstack.command.Table.text;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonIgnore;
import id.kabar.localstack.servers.Polling;
import id.kabar.localstack.servers.ServiceClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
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
    description = "Counts the open dead letters by cause; waits for them, or discards them.")
final class DeadLetters implements Callable<Integer> {

  private static final String LETTERS = "/dead-letters";

  @Mixin private SiteOption on = new SiteOption();

  @Mixin private Filter filter = new Filter();

  @Option(names = "--await", description = "Wait until there are so many.")
  private int awaited;

  @Option(names = "--patience", description = "How long to wait (${DEFAULT-VALUE}).")
  private int patienceSeconds = 120;

  @Option(names = "--discard", description = "Discard them.")
  private @Nullable String reason;

  @Override
  public Integer call() {
    try (Site site = on.site()) {
      ServiceClient service = site.operator(NOTIFICATION_SERVICE);
      Polling.until(
          Duration.ofSeconds(patienceSeconds),
          Duration.ofMillis(250),
          () -> count(service, filter.cause) >= awaited);
      Map<String, Long> causes = causes(service);
      long letters = causes.values().stream().mapToLong(Long::longValue).sum();
      Terminal.say(
          "%s open dead letters: %s",
          letters,
          causes.entrySet().stream()
              .map(each -> each.getValue() + " " + each.getKey())
              .collect(joining(", ")));
      if (letters < awaited) {
        Terminal.error("Not %s within %s s.", awaited, patienceSeconds);
        return 1;
      }
      if (reason != null) {
        Terminal.say("%s discarded.", discard(service, reason));
      }
    }
    return 0;
  }

  /** How many open letters there are of each cause that has any. */
  private Map<String, Long> causes(ServiceClient service) {
    Collection<String> causes =
        filter.cause == null
            ? service.get(LETTERS + "/causes").propertyNames()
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
    request.put("dryRun", true).put("limit", 1); // it counts all, and looks at one
    return service.post(LETTERS + "/discard", request).required("matched").asLong();
  }

  /** Returns how many; a letter that is sent again meanwhile is left alone. */
  private long discard(ServiceClient service, String reason) {
    long discarded = 0;
    JsonNode report;
    do { // the service limits how many one request discards
      report = service.post(LETTERS + "/discard", request().put("reason", reason));
      discarded += report.required("discarded").asLong();
    } while (report.required("notLookedAt").asLong() > 0);
    return discarded;
  }

  private ObjectNode request() {
    return JsonMapper.shared().valueToTree(filter);
  }

  /** Which letters are meant; what is left out does not restrict. */
  static class Filter extends OperatorCall.Request {

    @Option(names = "--cause", description = "Only those of this cause.")
    @Nullable String cause;

    @Option(names = "--order", description = "Only those of this order.")
    @Nullable String orderId;

    @Option(
        names = "--since",
        description = "Only those that failed since then: " + PointInTime.EXAMPLES + ".")
    @Nullable Instant since;

    @Option(names = "--until", description = "Only those that failed before then.")
    @Nullable Instant until;
  }

  static final class Reason extends OperatorCall.Request {
    @Option(names = "--reason", description = "For the record.")
    @Nullable String reason;
  }

  /** A page of letters. */
  static final class Page extends Filter {

    enum State {
      OPEN,
      REPLAYED,
      RESOLVED,
      DISCARDED
    }

    @Option(names = "--state", description = "${COMPLETION-CANDIDATES}; all of them if left out.")
    @Nullable State state;

    @Option(names = "--limit", description = "At most so many, up to 500 (${DEFAULT-VALUE}).")
    int limit = 50;

    @Option(names = "--after", description = "The page after the one that ended with this letter.")
    @Nullable Long after;
  }

  /** Letters to do something with. Who does not say which ones has to say that it is all. */
  static class Chosen extends Filter {

    @Parameters(paramLabel = "ID", arity = "0..*", description = "Only these letters.")
    @Nullable List<Long> ids;

    @JsonIgnore
    @Option(names = "--all", description = "All open letters, where nothing else restricts them.")
    boolean all;

    @Option(names = "--limit", description = "At most so many, the oldest first.")
    @Nullable Integer limit;

    @Option(names = "--dry-run", description = "Only say what would happen.")
    boolean dryRun;

    @Option(names = "--reason", description = "For the record; needed to discard or to force.")
    @Nullable String reason;

    final void require() {
      if (!all && Stream.of(ids, cause, orderId, since, until).allMatch(Objects::isNull)) {
        throw new IllegalArgumentException(
            "Which letters? Give their ids, --cause, --order, --since or --until; or --all.");
      }
    }
  }

  static final class Replay extends Chosen {

    @Option(names = "--rate", description = "At most so many per second.")
    @Nullable Integer perSecond;
  }

  @Command(description = "Lists dead letters, the newest first; no address is shown.")
  void list(@Mixin OperatorCall call, @Mixin Page page) {
    call.get(LETTERS + page.query());
  }

  @Command(description = "Counts dead letters by cause and state.")
  void counts(@Mixin OperatorCall call) {
    call.get(LETTERS + "/causes");
  }

  @Command(
      description = "Shows one dead letter: what it says, what was tried, and what was done to it.")
  void show(
      @Mixin OperatorCall call,
      @Parameters(paramLabel = "ID", description = "The letter.") long id,
      @Option(
              names = "--full",
              description = "With the customer's address and the headers; this is written down.")
          boolean full) {
    call.get(LETTERS + "/" + id + (full ? "?full=true" : ""));
  }

  @Command(description = "Lists the replays, the newest first, or shows one of them.")
  void jobs(
      @Mixin OperatorCall call,
      @Parameters(paramLabel = "JOB", arity = "0..1", description = "Only this one.")
          @Nullable Long job) {
    call.get(LETTERS + "/jobs" + (job == null ? "" : "/" + job));
  }

  @Command(
      description = {
        "Sends open letters again, the oldest first, and waits for the end.",
        "The replay goes on by itself; interrupting this command does not stop it."
      })
  void replay(
      @Mixin OperatorCall call,
      @Mixin Replay replay,
      @Option(
              names = "--force",
              description =
                  "Also after too many replays, or where a second email is possible; one letter.")
          boolean force,
      @Option(
              names = {"-d", "--detach"},
              description = "Do not wait for the end.")
          boolean detach) {
    if (force) {
      replayByForce(call, replay);
      return;
    }
    replay.require();
    call.ask(
        LETTERS,
        service -> {
          JsonNode report = service.post(LETTERS + "/replay", replay);
          JsonNode job = report.path("job");
          return job.isObject() && !detach ? awaitEnd(service, text(job, "id")) : report;
        },
        Table::print);
  }

  private static void replayByForce(OperatorCall call, Chosen chosen) {
    if (chosen.ids == null || chosen.ids.size() != 1 || chosen.reason == null || chosen.dryRun) {
      throw new IllegalArgumentException("--force is for one letter, by its id, with a --reason.");
    }
    long id = chosen.ids.getFirst();
    call.post(
        LETTERS + "/%s/replay".formatted(id),
        Map.of("force", true, "reason", chosen.reason),
        letter ->
            Terminal.say(
                text(letter, "state").equals("OPEN")
                    ? sentence(letter, "Letter {id} is still open: {detail}")
                    : sentence(letter, "Letter {id} is on its way.")));
  }

  private static JsonNode awaitEnd(ServiceClient service, String id) {
    String told = "";
    while (true) {
      JsonNode job = service.get(LETTERS + "/jobs/" + id);
      if (!text(job, "state").equals("RUNNING")) {
        return job;
      }
      String waits = text(job, "waitsFor");
      if (waits.startsWith("the provider") && !waits.equals(told)) {
        System.err.printf("Replay %s waits for %s.%n", id, waits); // the answer is for programs
      }
      told = waits;
      Polling.pause(Duration.ofMillis(300));
    }
  }

  @Command(description = "Closes open letters for good: nobody will get their emails.")
  void discard(@Mixin OperatorCall call, @Mixin Chosen chosen) {
    if (chosen.reason == null && !chosen.dryRun) {
      throw new IllegalArgumentException("To discard letters give a --reason.");
    }
    chosen.require();
    call.post(LETTERS + "/discard", chosen);
  }

  @Command(description = "Ends a replay; the letters it has not come to stay where they are.")
  void cancel(
      @Mixin OperatorCall call,
      @Parameters(paramLabel = "JOB", description = "The replay.") long job,
      @Mixin Reason reason) {
    call.post(LETTERS + "/jobs/%s/cancel".formatted(job), reason);
  }
}
