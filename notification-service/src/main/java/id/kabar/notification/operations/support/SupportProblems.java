package id.kabar.notification.operations.support;

import id.kabar.notification.orderservice.InputRejected;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.recovery.redelivery.Obstacle;
import id.kabar.notification.recovery.redelivery.RedeliveryRejected;
import id.kabar.notification.web.Problems;
import id.kabar.notification.web.TechnicalCauses;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Words the obstacles to a request as problems. */
@RestControllerAdvice
@Order(0) // before the advice that handles every exception
class SupportProblems {

  @ExceptionHandler
  ProblemDetail rejected(RedeliveryRejected e) {
    return of(e).getBody();
  }

  @ExceptionHandler
  ProblemDetail inputRejected(InputRejected e) {
    ErrorResponseException problem =
        switch (e.reason()) {
          case INVALID_NEW_ADDRESS ->
              Problems.badRequest("to: must be one plain address, such as ani@example.com");
          case INVALID_CUSTOMER_ADDRESS ->
              Problems.badRequest("customer: must be an email address, such as ani@example.com");
          case INVALID_ORDER_NUMBER ->
              Problems.badRequest("orderNumber: must be an order number, such as INV/2026/0042");
          case CUSTOMER_ERASED ->
              conflict(
                  "customer-erased",
                  "The customer was erased, so the address cannot be corrected.");
          case RECIPIENT_ERASED ->
              conflict("customer-erased", "The recipient has just been erased.");
          case RECIPIENT_EXPIRED -> of(Obstacle.CUSTOMER_DATA_EXPIRED);
        };
    return problem.getBody();
  }

  @ExceptionHandler
  ProblemDetail orderServiceFailed(OrderLookupFailed e) {
    return e.isPermanent()
        ? Problems.detail(HttpStatus.NOT_FOUND, "no-such-order", String.valueOf(e.getMessage()))
        : unavailable("Kabar cannot access its orders now.", e).getBody();
  }

  static ErrorResponseException unavailable(String sentence, OrderLookupFailed cause) {
    return TechnicalCauses.add(
        Problems.of(HttpStatus.SERVICE_UNAVAILABLE, "order-service-unavailable", sentence),
        cause.getMessage());
  }

  static ErrorResponseException of(RedeliveryRejected e) {
    return of(e.obstacle(), e.email().map(email -> " " + Advice.summary(email, true)).orElse(""));
  }

  static ErrorResponseException of(Obstacle obstacle) {
    return of(obstacle, "");
  }

  private static ErrorResponseException of(Obstacle obstacle, String summary) {
    return switch (obstacle) {
      case NO_SUCH_EMAIL ->
          Problems.of(
              HttpStatus.NOT_FOUND,
              "no-such-email",
              "This history has no such email, or order-service has no event for it.");
      case NO_RECEIPT ->
          conflict(
              "not-paid",
              "The order has no receipt to resend: it is not paid, or was recorded without one. Name another email of it.");
      case ERASED ->
          conflict("customer-erased", "The customer was erased, so no email can be shown or sent.");
      case SECRET ->
          conflict(
              "secret-email",
              "This email is secret, so it cannot be shown or sent again. The recipient can request a new one from the shop.");
      case PRIVATE ->
          conflict(
              "private-message",
              "This message is private, because it has neither a reference nor an order. It cannot be shown, and is sent again only after a failure, to the same address. The recipient can request a new one from the shop.");
      case EXPIRED ->
          conflict(
              "email-expired",
              "This email has expired, so it cannot be sent again. The shop must request a new one with a new key.");
      case CUSTOMER_DATA_EXPIRED ->
          conflict(
              "customer-data-expired",
              "The customer's data has expired, so this email cannot be shown or sent again, even after a correction. The shop can request a new email.");
      case DATA_EXPIRED ->
          conflict(
              "data-expired",
              "The data of this email has expired, so it cannot be rendered. The shop must request it again with a new key.");
      case ATTACHMENTS_EXPIRED ->
          conflict(
              "attachment-expired",
              "The attachments of this email have expired, and it is never sent without them. The shop must request a new email with the files.");
      case COPY_NOT_RESENDABLE ->
          Problems.badRequest(
              "email: the shop's copy cannot be resent or sent to another address; replay its dead letter if it failed");
      case COPY_NOT_REPLAYABLE, UNWANTED ->
          conflict("cannot-send-again", "This email cannot be sent again." + summary);
      case EVENT_MISSING ->
          conflict(
              "event-missing",
              "This email's event was lost. Kabar recovers it automatically, so sending it again would cause a duplicate. If it stays missing, ask an operator to run `kabar reconcile`.");
      case PENDING ->
          conflict(
              "email-under-way",
              "This email is still pending. Its history shows what it is waiting for.");
      case LEDGER_BEING_CHECKED ->
          conflict(
              "ledger-being-checked",
              "After a restart or restore, Kabar is still checking which emails it has already sent. Try again in a minute. If this lasts, ask an operator to run `kabar doctor`.");
      case ALREADY_SENT_AGAIN ->
          conflict("already-sent-again", "This email has already been sent again.");
      case RECIPIENT_UNKNOWN ->
          conflict(
              "recipient-unknown",
              "This email went to an address that Kabar has stored only masked. Enter the address again.");
      case NOT_FOR_CUSTOMER ->
          Problems.badRequest("toCustomer: this email is not for an order's customer");
      case MAY_HAVE_ARRIVED ->
          conflict(
              "may-have-arrived",
              "This email may have arrived, so the recipient could get it twice. To send it anyway, set acceptDuplicate.");
      case KEY_TAKEN ->
          conflict("key-taken", "key: already used by another email; use a new UUID.");
      case JUST_SENT_AGAIN ->
          tooOften("This email was sent again less than a minute ago. Check its history first.");
      case ORDER_LIMIT ->
          TechnicalCauses.add(
              tooOften("Too many emails of this order or key were sent again."),
              "the limit notification.resend.per-order");
      case HOURLY_LIMIT ->
          TechnicalCauses.add(
              tooOften("Too many emails were sent again in the last hour."),
              "the limit notification.resend.per-hour");
      case OUTCOME_KNOWN ->
          conflict("outcome-not-unknown", "There is no unknown outcome to close." + summary);
      case NOT_REJECTED ->
          conflict(
              "cannot-be-handled",
              "Only an email that was rejected or has bounced can be marked as handled, unless it may have arrived earlier or is the shop's copy."
                  + summary);
      case NO_ATTEMPT ->
          conflict(
              "outcome-not-unknown",
              "Kabar has no record of an attempt to send this email. An operator can discard it.");
    };
  }

  private static ErrorResponseException conflict(String name, String detail) {
    return Problems.of(HttpStatus.CONFLICT, name, detail);
  }

  private static ErrorResponseException tooOften(String detail) {
    return Problems.of(HttpStatus.TOO_MANY_REQUESTS, "sent-again-too-often", detail);
  }
}
