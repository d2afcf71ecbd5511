package id.kabar.relay.operator;

import static id.kabar.relay.operator.OperatorProblems.problem;
import static id.kabar.relay.operator.OperatorProblems.requireReason;

import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists, retries and discards parked events. */
@RestController
@RequestMapping("/outbox/parked")
record ParkedController(ParkedEvents parked) {

  private static final Logger log = LoggerFactory.getLogger(ParkedController.class);
  private static final int MAX_PAGE_SIZE = 1000;

  /**
   * A page of parked events.
   *
   * @param after the parameter for the next page; null when there is none
   */
  record Page(List<ParkedEvents.Parked> parked, @Nullable Long after) {}

  /**
   * Which events, and whether to act or only to count.
   *
   * @param error a part of the reason
   * @param all needed when nothing else narrows the choice
   */
  record Selection(
      @Nullable UUID id,
      @Nullable String eventType,
      @Nullable String aggregateId,
      @Nullable String error,
      @Nullable Boolean all,
      @Nullable Boolean dryRun,
      @Nullable String reason) {}

  /** How many events were selected, and whether anything was done to them. */
  record Result(int selected, boolean dryRun) {}

  @Operation(operationId = "listParkedEvents", summary = "List parked events")
  @GetMapping
  Page list(
      @RequestParam(required = false) @Nullable UUID id,
      @RequestParam(required = false) @Nullable String eventType,
      @RequestParam(required = false) @Nullable String aggregateId,
      @RequestParam(required = false) @Nullable String error,
      @RequestParam(defaultValue = "0") long after,
      @RequestParam(defaultValue = "100") int limit) {
    if (limit < 1 || limit > MAX_PAGE_SIZE) {
      throw problem(HttpStatus.BAD_REQUEST, "invalid-limit", "limit must be 1 to " + MAX_PAGE_SIZE);
    }
    List<ParkedEvents.Parked> page =
        parked.list(criteria(id, eventType, aggregateId, error), after, limit);
    return new Page(page, page.size() == limit ? page.getLast().position() : null);
  }

  private static Criteria criteria(
      @Nullable UUID id,
      @Nullable String eventType,
      @Nullable String aggregateId,
      @Nullable String error) {
    return new Criteria()
        .with("id", id)
        .with("eventType", eventType)
        .with("aggregateId", aggregateId)
        .with("error", error);
  }

  @Operation(operationId = "retryParkedEvents", summary = "Retry matching parked events")
  @PostMapping("/retry")
  Result retry(@RequestBody Selection selection, Principal operator) {
    return carryOut(ParkedEvents.Action.RETRY, selection, operator);
  }

  @Operation(operationId = "discardParkedEvents", summary = "Discard matching parked events")
  @PostMapping("/discard")
  Result discard(@RequestBody Selection selection, Principal operator) {
    return carryOut(ParkedEvents.Action.DISCARD, selection, operator);
  }

  @Operation(operationId = "retryParkedEvent", summary = "Retry a parked event")
  @PostMapping("/{id}/retry")
  Result retry(@PathVariable UUID id, Principal operator) {
    return found(id, carryOut(ParkedEvents.Action.RETRY, only(id, null), operator));
  }

  @Operation(operationId = "discardParkedEvent", summary = "Discard a parked event")
  @PostMapping("/{id}/discard")
  Result discard(
      @PathVariable UUID id,
      @RequestParam(required = false) @Nullable String reason,
      Principal operator) {
    return found(id, carryOut(ParkedEvents.Action.DISCARD, only(id, reason), operator));
  }

  private static Selection only(UUID id, @Nullable String reason) {
    return new Selection(id, null, null, null, false, false, reason);
  }

  private static Result found(UUID id, Result result) {
    if (result.selected() == 0) {
      throw problem(HttpStatus.NOT_FOUND, "no-such-parked-event", "No event " + id + " is parked");
    }
    return result;
  }

  private Result carryOut(ParkedEvents.Action action, Selection selection, Principal operator) {
    Criteria which =
        criteria(selection.id(), selection.eventType(), selection.aggregateId(), selection.error());
    if (which.isEverything() && !Boolean.TRUE.equals(selection.all())) {
      throw problem(
          HttpStatus.BAD_REQUEST,
          "nothing-selected",
          "Specify id, eventType, aggregateId or error, or all: true for every parked event");
    }
    String reason = selection.reason();
    if (action == ParkedEvents.Action.DISCARD) {
      reason = requireReason(reason, "A discarded event cannot be restored");
    }
    if (Boolean.TRUE.equals(selection.dryRun())) {
      return new Result(parked.count(which), true);
    }
    int count = parked.act(action, which, operator.getName(), reason);
    log.info("Operator {}: {} {} parked events, {}", operator.getName(), action, count, which);
    return new Result(count, false);
  }
}
