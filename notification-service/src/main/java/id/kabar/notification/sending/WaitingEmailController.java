package id.kabar.notification.sending;

import id.kabar.notification.inbox.WaitingEmail;
import id.kabar.notification.inbox.WaitingEmails;
import id.kabar.notification.operator.Problems;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.util.List;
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
class WaitingEmailController {

  private static final int MAX_LIMIT = 10_000;

  record WaitingEmailList(List<WaitingEmail> emails) {}

  record DiscardEmailRequest(@Nullable String reason) {}

  record DiscardedEmail(UUID eventId) {}

  private final WaitingEmails emails;

  WaitingEmailController(WaitingEmails emails) {
    this.emails = emails;
  }

  @Operation(operationId = "listWaitingEmails", summary = "List waiting emails")
  @GetMapping
  WaitingEmailList listWaiting(@RequestParam(defaultValue = "100") int limit) {
    Problems.within("limit", limit, MAX_LIMIT);
    return new WaitingEmailList(emails.list(limit));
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
