package id.kabar.relay.operator;

import static id.kabar.relay.operator.OperatorProblems.problem;
import static id.kabar.relay.operator.OperatorProblems.requireReason;

import id.kabar.relay.monitoring.OutboxMonitor;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Sends published events again at an operator's request. */
@RestController
@RequestMapping("/outbox/replays")
record ReplayController(Replays replays, OutboxMonitor monitor, ReplaySettings settings) {

  private static final Logger log = LoggerFactory.getLogger(ReplayController.class);

  /**
   * Which published events, how fast, and whether to act or only to count.
   *
   * @param publishedFrom as an operator types it, see {@link TypedTime}
   * @param firstId the first id of a range; the last one belongs to it too
   * @param all needed when nothing else narrows the choice
   */
  record Selection(
      @Nullable UUID id,
      @Nullable String aggregateId,
      @Nullable String eventType,
      @Nullable String publishedFrom,
      @Nullable String publishedBefore,
      @Nullable UUID firstId,
      @Nullable UUID lastId,
      @Nullable Boolean all,
      @Nullable Integer perSecond,
      @Nullable Boolean dryRun,
      @Nullable String reason) {}

  /**
   * How many events were selected.
   *
   * @param replay null after a dry run
   */
  record Result(int events, boolean dryRun, Replays.@Nullable Replay replay) {}

  /** How many events a cancelled replay will not send any more. */
  record Cancelled(int unsent) {}

  @Operation(operationId = "startReplay", summary = "Replay archived events")
  @PostMapping
  Result replay(@RequestBody Selection selection, Principal operator) {
    Criteria which = criteria(selection);
    if (which.isEverything() && !Boolean.TRUE.equals(selection.all())) {
      throw problem(
          HttpStatus.BAD_REQUEST,
          "nothing-selected",
          "Specify id, aggregateId, eventType, publishedFrom, publishedBefore, firstId or lastId, or"
              + " all: true for every archived event");
    }
    int perSecond = selection.perSecond() == null ? settings.perSecond() : selection.perSecond();
    if (perSecond < 1 || perSecond > ReplaySettings.MAX_PER_SECOND) {
      throw problem(HttpStatus.BAD_REQUEST, "invalid-rate", "perSecond must be 1 to 100000");
    }
    if (Boolean.TRUE.equals(selection.dryRun())) {
      int events = replays.count(which);
      if (events > settings.maxEvents()) {
        throw tooMany();
      }
      return new Result(events, true, null);
    }
    String reason = requireReason(selection.reason(), "Consumers will receive these events again");
    Replays.Replay replay =
        replays.start(which, perSecond, operator.getName(), reason).orElseThrow(this::tooMany);
    monitor.measureNow(); // so that this relay begins at once
    log.info(
        "Operator {}: replay {} of {} events, {}",
        operator.getName(),
        replay.id(),
        replay.events(),
        replay.selected());
    return new Result(replay.events(), false, replay);
  }

  private Criteria criteria(Selection selection) {
    Instant now = replays.now();
    return new Criteria()
        .with("id", selection.id())
        .with("aggregateId", selection.aggregateId())
        .with("eventType", selection.eventType())
        .with("publishedFrom", time("publishedFrom", selection.publishedFrom(), now))
        .with("publishedBefore", time("publishedBefore", selection.publishedBefore(), now))
        .with("firstId", selection.firstId())
        .with("lastId", selection.lastId());
  }

  private static @Nullable Instant time(String field, @Nullable String typed, Instant now) {
    if (typed == null) {
      return null;
    }
    Instant time = TypedTime.parse(typed, now, ZoneId.systemDefault());
    if (time == null) {
      throw problem(
          HttpStatus.BAD_REQUEST,
          "invalid-time",
          field + " is \"" + typed + "\": use a time such as " + TypedTime.EXAMPLES);
    }
    return time;
  }

  @Operation(
      operationId = "listReplays",
      summary = "List replays",
      description =
          "The header `Kabar-More` is true if the list is full, so that there may be older replays.")
  @GetMapping
  ResponseEntity<List<Replays.Replay>> list() {
    List<Replays.Replay> latest = replays.list();
    return ResponseEntity.ok()
        .header("Kabar-More", String.valueOf(latest.size() == Replays.MAX_LISTED))
        .body(latest);
  }

  @Operation(operationId = "getReplay", summary = "Get a replay")
  @GetMapping("/{id}")
  Replays.Replay find(@PathVariable long id) {
    return replays
        .find(id)
        .orElseThrow(
            () -> problem(HttpStatus.NOT_FOUND, "no-such-replay", "There is no replay " + id));
  }

  @Operation(operationId = "cancelReplay", summary = "Cancel a replay")
  @PostMapping("/{id}/cancel")
  Cancelled cancel(@PathVariable long id, Principal operator) {
    int unsent =
        replays
            .cancel(id, operator.getName())
            .orElseThrow(
                () ->
                    problem(
                        HttpStatus.NOT_FOUND, "no-such-replay", "No replay " + id + " is running"));
    log.info("Operator {}: replay {} is cancelled", operator.getName(), id);
    return new Cancelled(unsent);
  }

  private ErrorResponseException tooMany() {
    return problem(
        HttpStatus.BAD_REQUEST,
        "too-many-events",
        "More than "
            + settings.maxEvents()
            + " events (relay.replay.max-events): narrow the filter");
  }
}
