package id.kabar.notification.operations.support.deadletters;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.DeadLetterFilter;
import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.deadletter.DeadLetters;
import id.kabar.notification.deadletter.Refusal;
import id.kabar.notification.recovery.redelivery.Arrivals;
import id.kabar.notification.recovery.redelivery.RedeliveryPolicy;
import id.kabar.notification.recovery.redelivery.ReplayJob;
import id.kabar.notification.recovery.redelivery.ReplayJob.Refused;
import id.kabar.notification.recovery.redelivery.ReplayJobs;
import id.kabar.notification.recovery.redelivery.ReplayRequest;
import id.kabar.notification.recovery.redelivery.Replays;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Cause;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import java.net.URI;
import java.security.Principal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Replays or discards all dead letters that match a filter, or closes them as arrived. */
@RestController
@RequestMapping("/dead-letters")
class ReplayController {

  private static final int MAX_PAGE_SIZE = 100;
  private static final int MAX_PER_SECOND = 500;

  private final DeadLetterQueries queries;
  private final Replays replays;
  private final ReplayJobs jobs;
  private final DeadLetters deadLetters;
  private final Arrivals arrivals;
  private final NotificationSettings settings;

  ReplayController(
      DeadLetterQueries queries,
      Replays replays,
      ReplayJobs jobs,
      DeadLetters deadLetters,
      Arrivals arrivals,
      NotificationSettings settings) {
    this.queries = queries;
    this.replays = replays;
    this.jobs = jobs;
    this.deadLetters = deadLetters;
    this.arrivals = arrivals;
    this.settings = settings;
  }

  /**
   * A selection of unresolved dead letters, with options.
   *
   * @param perSecond for a replay
   * @param force for a replay: overrides the replay limit, unknown outcomes and refused addresses
   * @param dryRun only to say what would happen
   */
  record Many(
      @Nullable Cause cause,
      DeadLetter.@Nullable State state,
      @Nullable UUID orderId,
      @Nullable String kind,
      @Nullable Instant since,
      @Nullable Instant until,
      @Nullable List<Long> ids,
      @Nullable Boolean copies,
      @Nullable Integer limit,
      @Nullable Integer perSecond,
      @Nullable Boolean force,
      @Nullable String reason,
      @Nullable Boolean dryRun) {

    DeadLetterFilter filter() {
      return new DeadLetterFilter(cause, state, orderId, kind, since, until, ids, copies);
    }

    boolean isForced() {
      return Boolean.TRUE.equals(force);
    }

    boolean isDryRun() {
      return Boolean.TRUE.equals(dryRun);
    }
  }

  /**
   * What a dry run has counted. A request with these two fields includes no dead letter that was
   * opened since. It needs both: a reopened dead letter keeps its id, and a new bounce has the
   * earlier time of the provider's report.
   *
   * @param until the database's time, unless the request's {@code until} is earlier
   * @param ids the matches within the limit
   */
  record Counted(Instant until, List<Long> ids) {}

  private @Nullable Counted counted(Many request, List<DeadLetter> found) {
    if (!request.isDryRun()) {
      return null;
    }
    Instant now = queries.now();
    return new Counted(
        request.until() != null && request.until().isBefore(now) ? request.until() : now,
        found.stream().map(DeadLetter::id).toList());
  }

  private List<DeadLetter> matching(Many request) {
    if (request.state() != null && request.state() != DeadLetter.State.OPEN) {
      throw Problems.badRequest("state: only OPEN dead letters can be replayed or discarded");
    }
    int largest = settings.deadLetters().maxBulkSize();
    int most = request.limit() == null ? largest : request.limit();
    Problems.within("limit", most, largest);
    if (request.ids() != null) {
      Problems.within("ids", request.ids().size(), largest);
    }
    return queries.unresolved(request.filter(), most);
  }

  /**
   * The result of a request to replay.
   *
   * @param matched unresolved dead letters
   * @param replayed so far; in a dry run: as many would be
   * @param refused the first of those that are not
   * @param refusals how many are not, by reason
   * @param forced how many refusals force overrides, by reason
   * @param notLookedAt dead letters beyond the limit
   * @param job that does it; null if there is nothing to do, and in a dry run
   */
  record Report(
      boolean dryRun,
      long matched,
      int replayed,
      List<Refused> refused,
      Map<Refusal, Long> refusals,
      Map<Refusal, Long> forced,
      long notLookedAt,
      @Nullable ReplayJob job,
      @Nullable Counted counted) {}

  /** Returns at once; the emails are sent in the background. */
  @Operation(operationId = "replayDeadLetters", summary = "Replay matching dead letters")
  @PostMapping("/replay")
  ResponseEntity<Report> replay(@RequestBody Many request, Principal operator) {
    int usual = settings.deadLetters().replaysPerSecond();
    int perSecond = request.perSecond() == null ? usual : request.perSecond();
    Problems.within("perSecond", perSecond, MAX_PER_SECOND);
    boolean force = request.isForced();
    String reason =
        request.reason() != null || (force && !request.isDryRun())
            ? Problems.reason(request.reason(), force ? "force" : "replay")
            : null;
    List<DeadLetter> found = matching(request);
    long matched = queries.countUnresolved(request.filter());
    List<Refused> refused = new ArrayList<>(Replays.refused(found, force));
    ReplayJob job = null;
    if (!request.isDryRun() && !found.isEmpty()) {
      String filter = request.filter().describe() + (force ? ", forced" : "");
      var replay = new ReplayRequest(operator.getName(), reason, filter, perSecond);
      refused.addAll(replays.replayAsNewEmails(found, replay, force));
      job = existing(replays.replay(found, refused, replay, force));
    }
    Report report =
        new Report(
            request.isDryRun(),
            matched,
            request.isDryRun() ? found.size() - refused.size() : 0,
            refused.stream().limit(Replays.EXAMPLES).toList(),
            count(refused.stream().map(Refused::reason)),
            count(
                found.stream()
                    .filter(each -> RedeliveryPolicy.refusalOfReplay(each, force) == null)
                    .flatMap(each -> Stream.ofNullable(each.refusal()))),
            Math.max(0, matched - found.size()),
            job,
            counted(request, found));
    return job == null
        ? ResponseEntity.ok(report)
        : ResponseEntity.accepted()
            .location(URI.create("/dead-letters/jobs/" + job.id()))
            .body(report);
  }

  private static Map<Refusal, Long> count(Stream<Refusal> refusals) {
    return refusals.collect(
        Collectors.groupingBy(each -> each, TreeMap::new, Collectors.counting()));
  }

  /** The result of a request to discard. */
  record Discarded(
      boolean dryRun, long matched, int discarded, long notLookedAt, @Nullable Counted counted) {}

  @Operation(operationId = "discardDeadLetters", summary = "Discard matching dead letters")
  @PostMapping("/discard")
  Discarded discard(@RequestBody Many request, Principal operator) {
    if (request.isForced()) {
      throw Problems.badRequest("force: applies only to a replay; omit it");
    }
    String reason = request.isDryRun() ? "" : Problems.reason(request.reason(), "discard");
    long matched = queries.countUnresolved(request.filter());
    List<DeadLetter> found = matching(request);
    List<Long> ids = found.stream().map(DeadLetter::id).toList();
    int discarded =
        request.isDryRun()
            ? ids.size()
            : deadLetters.discard(ids, operator.getName(), reason, request.filter().describe());
    long notLookedAt = Math.max(0, matched - ids.size());
    return new Discarded(
        request.isDryRun(), matched, discarded, notLookedAt, counted(request, found));
  }

  /**
   * The result of "It arrived", which closes a dead letter with another cause than OUTCOME_UNKNOWN
   * only if its id is given and it may have arrived.
   */
  record Arrived(
      boolean dryRun, long matched, int arrived, long notLookedAt, @Nullable Counted counted) {}

  @Operation(summary = "Close matching unknown outcomes as arrived")
  @PostMapping("/arrived")
  Arrived confirmArrivals(@RequestBody Many request, Principal operator) {
    String reason = Problems.optionalReason(request.reason());
    long matched = queries.countUnresolved(request.filter());
    List<DeadLetter> found = matching(request);
    var unknown =
        found.stream()
            .filter(
                each ->
                    each.cause() == Cause.OUTCOME_UNKNOWN
                        || (request.ids() != null && queries.mayHaveArrived(each)))
            .toList();
    int arrived =
        request.isDryRun()
            ? unknown.size()
            : arrivals.confirmAll(unknown, operator.getName(), reason);
    return new Arrived(
        request.isDryRun(),
        matched,
        arrived,
        Math.max(0, matched - found.size()),
        counted(request, found));
  }

  /** One page; the next one starts after {@code next}, if there is any. */
  record Page(List<ReplayJob> jobs, @Nullable Long next) {}

  @Operation(operationId = "listReplayJobs", summary = "List replay jobs")
  @GetMapping("/jobs")
  Page jobs(@RequestParam @Nullable Long after, @RequestParam(defaultValue = "20") int limit) {
    Problems.within("limit", limit, MAX_PAGE_SIZE);
    List<ReplayJob> found = jobs.list(after, limit);
    return new Page(found, found.size() < limit ? null : found.getLast().id());
  }

  @Operation(operationId = "getReplayJob", summary = "Get a replay job")
  @GetMapping("/jobs/{id}")
  ReplayJob job(@PathVariable long id) {
    return existing(id);
  }

  record Cancel(@Nullable String reason) {}

  @Operation(operationId = "cancelReplayJob", summary = "Cancel a replay job")
  @PostMapping("/jobs/{id}/cancel")
  ReplayJob cancel(
      @PathVariable long id,
      @RequestBody(required = false) @Nullable Cancel request,
      Principal operator) {
    String reason =
        request == null || request.reason() == null
            ? null
            : Problems.reason(request.reason(), "cancel the replay of");
    if (!jobs.cancel(existing(id).id(), operator.getName(), reason)) {
      throw Problems.of(
          HttpStatus.CONFLICT, "replay-ended", "Replay job " + id + " has already ended.");
    }
    return existing(id);
  }

  private ReplayJob existing(long id) {
    return jobs.find(id)
        .orElseThrow(
            () ->
                Problems.of(
                    HttpStatus.NOT_FOUND,
                    "no-such-replay",
                    "Replay job " + id + " does not exist."));
  }
}
