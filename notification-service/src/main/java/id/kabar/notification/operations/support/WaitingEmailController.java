package id.kabar.notification.operations.support;

import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.inbox.DiscardOutcome;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.inbox.PendingEmails;
import id.kabar.notification.inbox.WaitingEmail;
import id.kabar.notification.inbox.WaitingEmails;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lets operators list the emails in the inbox and discard any of them. */
@RestController
@RequestMapping("/waiting-emails")
record WaitingEmailController(WaitingEmails emails, Inbox inbox, EmailKinds kinds) {

  private static final int MAX_LIMIT = 10_000;

  /** Each takes a transaction, and the request must end before its client times out. */
  private static final int MAX_DISCARDED = 500;

  /** Lists only the inbox. The limit does not apply to the counts. */
  record WaitingEmailList(List<WaitingEmail> emails, long mayHaveBeenSent, PendingEmails pending) {}

  record DiscardEmailRequest(@Nullable String reason) {}

  record DiscardedEmail(UUID eventId) {}

  /**
   * Selects waiting emails, with the shop's copies of them.
   *
   * @param to the whole address in the event
   * @param since queued then or later
   * @param until queued before then
   */
  record DiscardWaitingRequest(
      @Nullable String kind,
      @Nullable String to,
      @Nullable Instant since,
      @Nullable Instant until,
      @Nullable Boolean dryRun,
      @Nullable String reason) {}

  /**
   * The result of one request.
   *
   * @param oldest when the first match was queued
   * @param inFlight matches that the provider is receiving
   * @param remaining matches that were not examined; repeat the request for them
   * @param withoutAddress emails that were kept, because their event has no address to compare with
   *     {@code to}
   * @param pendingDeadLetters dead letters of any kind that will be sent automatically; none is
   *     discarded
   */
  record DiscardedEmails(
      boolean dryRun,
      long matched,
      @Nullable Instant oldest,
      @Nullable Instant newest,
      int discarded,
      int inFlight,
      long remaining,
      long withoutAddress,
      long pendingDeadLetters) {}

  @Operation(operationId = "listWaitingEmails", summary = "List waiting emails")
  @GetMapping
  WaitingEmailList listWaiting(@RequestParam(defaultValue = "100") int limit) {
    Problems.within("limit", limit, MAX_LIMIT);
    return new WaitingEmailList(emails.list(limit), emails.countMayHaveBeenSent(), inbox.pending());
  }

  @Operation(
      operationId = "discardWaitingEmails",
      summary = "Discard waiting emails by kind, address and time")
  @PostMapping("/discard")
  DiscardedEmails discardMatching(@RequestBody DiscardWaitingRequest request, Principal operator) {
    String kind = request.kind() == null ? "" : request.kind().strip().toLowerCase(Locale.ROOT);
    if (!TemplateCatalog.isKindName(kind)) {
      throw Problems.badRequest("kind: must be the name of one kind of email, such as low-stock");
    }
    if (request.since() != null
        && request.until() != null
        && !request.since().isBefore(request.until())) {
      throw Problems.badRequest("since: must be before until");
    }
    boolean dryRun = Boolean.TRUE.equals(request.dryRun());
    String reason = dryRun ? "" : Problems.reason(request.reason());
    WaitingEmails.Matches matches =
        emails.matching(
            kinds.typesOf(kind).toList(),
            request.to() == null ? null : TypedAddress.spellings(request.to()),
            request.since(),
            request.until(),
            dryRun ? 0 : MAX_DISCARDED);
    List<DiscardOutcome> outcomes =
        matches.first().stream().map(id -> emails.discard(id, operator.getName(), reason)).toList();
    return new DiscardedEmails(
        dryRun,
        matches.count(),
        matches.oldest(),
        matches.newest(),
        Collections.frequency(outcomes, DiscardOutcome.DISCARDED),
        Collections.frequency(outcomes, DiscardOutcome.IN_FLIGHT),
        matches.count() - outcomes.size(),
        matches.withoutAddress(),
        inbox.pending().deadLetters());
  }

  @Operation(operationId = "discardWaitingEmail", summary = "Discard a waiting email")
  @PostMapping("/{eventId}/discard")
  DiscardedEmail discardWaiting(
      @PathVariable UUID eventId, @RequestBody DiscardEmailRequest request, Principal operator) {
    return switch (emails.discard(eventId, operator.getName(), Problems.reason(request.reason()))) {
      case DISCARDED -> new DiscardedEmail(eventId);
      case IN_FLIGHT ->
          throw Problems.of(
              HttpStatus.CONFLICT,
              "email-in-flight",
              "The provider is receiving this email. Retry when the call has ended.");
      case NOT_WAITING ->
          throw Problems.of(
              HttpStatus.NOT_FOUND,
              "email-not-waiting",
              "No waiting email has this event id. It may be sent or a dead letter; check the order's history.");
    };
  }
}
