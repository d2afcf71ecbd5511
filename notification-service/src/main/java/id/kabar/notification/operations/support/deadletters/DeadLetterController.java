package id.kabar.notification.operations.support.deadletters;

import id.kabar.notification.deadletter.AuditLog;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.DeadLetterContent;
import id.kabar.notification.deadletter.DeadLetterFilter;
import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.deadletter.DeadLetters;
import id.kabar.notification.deadletter.Refusal;
import id.kabar.notification.recovery.redelivery.Replays;
import id.kabar.notification.store.Cause;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.ModelAndView;

/** Lists dead letters, and shows, replays or discards a single one. */
@RestController
@RequestMapping("/dead-letters")
class DeadLetterController {

  private static final int MAX_PAGE_SIZE = 500;

  private final DeadLetterQueries queries;
  private final DeadLetterSummaries summaries;
  private final Replays replays;
  private final DeadLetters deadLetters;
  private final AuditLog audit;

  DeadLetterController(
      DeadLetterQueries queries,
      DeadLetterSummaries summaries,
      Replays replays,
      DeadLetters deadLetters,
      AuditLog audit) {
    this.queries = queries;
    this.summaries = summaries;
    this.replays = replays;
    this.deadLetters = deadLetters;
    this.audit = audit;
  }

  @Operation(hidden = true)
  @GetMapping("/")
  ModelAndView page() {
    return new ModelAndView("forward:/dead-letters/index.html");
  }

  /** One page; the next one starts after {@code next}, if there is any. */
  record Page(List<DeadLetterSummary> letters, @Nullable Long next) {}

  @Operation(operationId = "listDeadLetters", summary = "List dead letters")
  @GetMapping
  Page list(
      @RequestParam @Nullable Cause cause,
      @RequestParam DeadLetter.@Nullable State state,
      @RequestParam @Nullable UUID orderId,
      @RequestParam @Nullable String kind,
      @RequestParam @Nullable Instant since,
      @RequestParam @Nullable Instant until,
      @RequestParam @Nullable Boolean copies,
      @RequestParam @Nullable Long after,
      @RequestParam(defaultValue = "50") int limit,
      HttpServletRequest request) {
    Problems.within("limit", limit, MAX_PAGE_SIZE);
    var filter = new DeadLetterFilter(cause, state, orderId, kind, since, until, null, copies);
    List<DeadLetter> found = queries.list(filter, after, limit);
    return new Page(
        summaries.of(found, Problems.maySeeCustomerData(request)),
        found.size() < limit ? null : found.getLast().id());
  }

  @Operation(operationId = "countDeadLetters", summary = "Count dead letters by cause and state")
  @GetMapping("/causes")
  Map<Cause, Map<DeadLetter.State, Long>> causes() {
    return queries.causes();
  }

  /** Why a replay would be refused. */
  record Obstacle(Refusal reason, String explanation, boolean yieldsToForce) {}

  /**
   * A dead letter with its record, attempts and audit trail.
   *
   * @param payload masked unless {@code full} was requested
   * @param headers only if {@code full} was requested
   * @param moreHistory whether the history is full, so that there may be older actions
   * @param obstacle what a replay would be refused for; null if nothing
   */
  record Whole(
      DeadLetterSummary letter,
      @Nullable Object payload,
      int payloadBytes,
      @Nullable Map<String, String> headers,
      List<DeadLetter.Attempt> attempts,
      List<DeadLetter.Action> history,
      boolean moreHistory,
      @Nullable Obstacle obstacle) {}

  @Operation(operationId = "getDeadLetter", summary = "Get a dead letter")
  @GetMapping("/{id:[^.]+}") // files of the page have a dot
  Whole show(
      @PathVariable long id,
      @RequestParam(defaultValue = "false") boolean full,
      Principal operator,
      HttpServletRequest request) {
    DeadLetter deadLetter = existing(id);
    if (full) {
      Problems.requireSightOfAddresses(request);
      audit.addressShown(operator.getName(), id, null);
    }
    DeadLetterContent content = queries.content(id);
    Refusal refusal = deadLetter.refusal();
    List<DeadLetter.Action> history = queries.actions(id);
    return new Whole(
        summaries.of(List.of(deadLetter), Problems.maySeeCustomerData(request)).getFirst(),
        full ? content.whole() : content.masked(),
        content.payload() == null ? 0 : content.payload().length,
        full ? content.headersAsText() : null,
        queries.attempts(id),
        history,
        history.size() == DeadLetterQueries.MAX_ACTIONS,
        refusal == null
            ? null
            : new Obstacle(refusal, refusal.explanation(), refusal.yieldsToForce()));
  }

  /**
   * @param force overrides the replay limit, an unknown outcome and a refused address
   */
  record ReplayOne(@Nullable Boolean force, @Nullable String reason) {}

  @Operation(operationId = "replayDeadLetter", summary = "Replay a dead letter")
  @PostMapping("/{id}/replay")
  DeadLetter replay(
      @PathVariable long id,
      @RequestBody(required = false) @Nullable ReplayOne request,
      Principal operator) {
    DeadLetter deadLetter = existing(id);
    String reason =
        request != null && Boolean.TRUE.equals(request.force())
            ? Problems.reason(request.reason(), "force")
            : null;
    Optional<Refusal> refusal = replays.replay(deadLetter, operator.getName(), reason);
    if (refusal.isPresent()) {
      // The request that held its lock may have closed it instead of replaying it.
      boolean closed =
          refusal.get() == Refusal.BEING_REPLAYED && existing(id).refusal() == Refusal.NOT_OPEN;
      throw refused(closed ? Refusal.NOT_OPEN : refusal.get());
    }
    return existing(id);
  }

  record Discard(@Nullable String reason) {}

  @Operation(operationId = "discardDeadLetter", summary = "Discard a dead letter")
  @PostMapping("/{id}/discard")
  DeadLetter discard(@PathVariable long id, @RequestBody Discard request, Principal operator) {
    existing(id);
    String reason = Problems.reason(request.reason(), "discard");
    if (deadLetters.discard(List.of(id), operator.getName(), reason, null) == 0) {
      throw refused(
          switch (existing(id).state()) {
            case OPEN -> Refusal.BEING_REPLAYED;
            case REPLAYED -> Refusal.ON_ITS_WAY;
            case RESOLVED, DISCARDED -> Refusal.NOT_OPEN;
          });
    }
    return existing(id);
  }

  private DeadLetter existing(long id) {
    return queries
        .find(id)
        .orElseThrow(
            () ->
                Problems.of(
                    HttpStatus.NOT_FOUND,
                    "no-such-letter",
                    "Dead letter " + id + " does not exist."));
  }

  private static ErrorResponseException refused(Refusal refusal) {
    return Problems.of(HttpStatus.CONFLICT, refusal.problem(), refusal.explanation());
  }
}
