package id.kabar.notification.operations.support;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.AuditEntry;
import id.kabar.notification.deadletter.AuditLog;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.recovery.redelivery.HandledEmails;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Lets support staff close what has failed for its recipient. Both actions are final. */
@RestController
class HandledController {

  record HandledRequest(@Nullable String reason) {}

  private final HandledEmails emails;
  private final Histories histories;
  private final OrderService orders;
  private final OrderServiceClient client;
  private final AuditLog audit;

  HandledController(
      HandledEmails emails,
      Histories histories,
      OrderService orders,
      OrderServiceClient client,
      AuditLog audit) {
    this.emails = emails;
    this.histories = histories;
    this.orders = orders;
    this.client = client;
    this.audit = audit;
  }

  @Operation(summary = "Discard an email that the provider has rejected or bounced")
  @PostMapping("/orders/{order}/emails/{email}/handled")
  OrderHistory markEmailHandled(
      @PathVariable UUID order,
      @PathVariable UUID email,
      @RequestBody(required = false) @Nullable HandledRequest request,
      Principal operator) {
    String reason = Problems.optionalReason(request == null ? null : request.reason());
    UUID aggregate = HistorySubject.of(order, orders).aggregateId();
    boolean marked =
        emails.mark(aggregate, email, operator.getName(), requireNonNullElse(reason, "handled"));
    return histories.afterClosing(order, !marked, operator);
  }

  @Operation(summary = "Delete a rejected email whose recipient is its only error")
  @PostMapping("/rejected-reports/{id}/handled")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void markReportHandled(@PathVariable long id, Principal operator) {
    try {
      client.post(
          Map.of("requestedBy", operator.getName()),
          Duration.ofSeconds(10),
          "/rejected-reports/{id}/handled",
          id);
    } catch (OrderServiceException e) {
      throw switch (e.status()) {
        case 403 ->
            new OrderLookupFailed(
                "notification-service lacks the scope orders:correct, so nothing was deleted",
                false);
        case 404 ->
            Problems.of(
                HttpStatus.NOT_FOUND,
                "no-such-report",
                "This entry does not exist, or is no longer open.");
        case 409 ->
            Problems.of(
                HttpStatus.CONFLICT,
                "cannot-be-handled",
                "Only an email whose recipient is its only error can be marked as handled. Pass this entry to an operator.");
        default -> new OrderLookupFailed(e.getMessage(), false);
      };
    }
    audit.record(
        new AuditEntry(
            operator.getName(), "DISMISS", null, "rejected report " + id, 1, null, null));
  }
}
