package id.kabar.notification.support;

import id.kabar.notification.deadletter.AuditLog;
import id.kabar.notification.operator.Problems;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lets support staff find an order or a requested email, see its history and resend an email. */
@RestController
class HistoryController {

  record ArrivalRequest(@Nullable String reason) {}

  private final Histories histories;
  private final OrderSearch search;
  private final SentPerMinute sent;
  private final Resends resends;
  private final EmailActions actions;
  private final AddressCorrections corrections;
  private final Previews previews;
  private final OrderService orders;
  private final AuditLog audit;

  HistoryController(
      Histories histories,
      OrderSearch search,
      SentPerMinute sent,
      Resends resends,
      EmailActions actions,
      AddressCorrections corrections,
      Previews previews,
      OrderService orders,
      AuditLog audit) {
    this.histories = histories;
    this.search = search;
    this.sent = sent;
    this.resends = resends;
    this.actions = actions;
    this.corrections = corrections;
    this.previews = previews;
    this.orders = orders;
    this.audit = audit;
  }

  @Operation(
      operationId = "getOrderHistory",
      summary = "Get the history of an order or a requested email")
  @GetMapping("/orders/{order}")
  OrderHistory show(
      @PathVariable UUID order,
      @RequestParam(defaultValue = "false") boolean full,
      Principal operator,
      HttpServletRequest request) {
    if (full) {
      Problems.requireSightOfAddresses(request);
    }
    OrderHistory found =
        histories
            .find(order, full)
            .orElseThrow(
                () ->
                    Problems.of(
                        HttpStatus.NOT_FOUND,
                        "no-such-order",
                        "No order or email has the id " + order + "."));
    if (full) {
      audit.addressShown(
          operator.getName(), null, (found.key() == null ? "order " : "email ") + found.orderId());
    }
    return found;
  }

  @Operation(
      operationId = "findOrders",
      summary = "Find orders and requested emails by address, order number or key")
  @GetMapping("/orders")
  OrderSearch.FoundOrders find(
      @RequestParam(defaultValue = "") String customer,
      @RequestParam(defaultValue = "") String orderNumber,
      @RequestParam(defaultValue = "") String key) {
    return search.find(customer.strip(), orderNumber.strip(), key.strip());
  }

  @Operation(operationId = "resendEmail", summary = "Resend an email")
  @PostMapping("/orders/{order}/emails")
  OrderHistory resend(
      @PathVariable UUID order, @RequestBody ResendRequest request, Principal operator) {
    HistorySubject subject = HistorySubject.of(order, orders);
    if (Boolean.TRUE.equals(request.correctAddress())) {
      corrections.correct(
          subject,
          request.email(),
          new AddressCorrections.Request(request.to(), request.reason(), false),
          operator.getName());
    }
    try {
      resends.send(subject, request, operator.getName());
    } catch (ErrorResponseException e) {
      if (Boolean.TRUE.equals(request.correctAddress())) {
        e.setDetail(AddressCorrections.NOTHING_RESENT + e.getBody().getDetail());
      }
      throw e;
    }
    return histories.find(order, false).orElseThrow();
  }

  @Operation(
      operationId = "sendEmailAgain",
      summary = "Send an email again, by a replay or a resend")
  @PostMapping("/orders/{order}/emails/{email}/send-again")
  OrderHistory sendAgain(
      @PathVariable UUID order,
      @PathVariable UUID email,
      @RequestBody SendAgainRequest request,
      Principal operator) {
    actions.sendAgain(order, email, request, operator.getName());
    return histories.find(order, false).orElseThrow();
  }

  @Operation(operationId = "confirmArrival", summary = "Close an unknown outcome as arrived")
  @PostMapping("/orders/{order}/emails/{email}/arrived")
  OrderHistory confirmArrival(
      @PathVariable UUID order,
      @PathVariable UUID email,
      @RequestBody(required = false) @Nullable ArrivalRequest request,
      Principal operator) {
    actions.confirmArrival(
        order, email, request == null ? null : request.reason(), operator.getName());
    return histories.find(order, false).orElseThrow();
  }

  @Operation(summary = "Correct an order's address for its unsent and later emails")
  @PostMapping("/orders/{order}/corrections")
  OrderHistory correctAddress(
      @PathVariable UUID order,
      @RequestBody AddressCorrections.Request request,
      Principal operator) {
    corrections.correct(HistorySubject.of(order, orders), null, request, operator.getName());
    return histories.find(order, false).orElseThrow();
  }

  @Operation(summary = "Render one email of a history")
  @GetMapping("/orders/{order}/emails/{email}/preview")
  EmailPreview previewEmail(
      @PathVariable UUID order,
      @PathVariable UUID email,
      Principal operator,
      HttpServletRequest request) {
    Problems.requireSightOfAddresses(request);
    HistorySubject subject = HistorySubject.of(order, orders);
    EmailPreview preview = previews.of(subject.aggregateId(), email);
    String ofOrder = subject.order() == null ? "" : " of order " + subject.aggregateId();
    audit.addressShown(operator.getName(), null, "email " + email + ofOrder);
    return preview;
  }

  @Operation(operationId = "countSentEmails", summary = "Count sent emails per minute")
  @GetMapping("/sent")
  List<SentPerMinute.Minute> sent() {
    return sent.lastHour();
  }

  @ExceptionHandler
  ProblemDetail orderServiceFailed(OrderLookupFailed e) {
    String why = String.valueOf(e.getMessage());
    return e.isPermanent()
        ? Problems.detail(HttpStatus.NOT_FOUND, "no-such-order", why)
        : Problems.detail(HttpStatus.SERVICE_UNAVAILABLE, "order-service-unavailable", why);
  }
}
