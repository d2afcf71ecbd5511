package id.kabar.notification.history;

import id.kabar.notification.deadletter.AuditLog;
import id.kabar.notification.event.Addresses;
import id.kabar.notification.operator.MaskedAddress;
import id.kabar.notification.operator.Problems;
import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.RejectedReport;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.time.Instant;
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

/** Lets support staff find an order, see its emails and resend one. */
@RestController
class HistoryController {

  /** An order in a search result; the customer is masked. */
  record FoundOrder(
      UUID id,
      @Nullable String orderNumber,
      String status,
      long totalAmount,
      String currency,
      Instant createdAt,
      @Nullable Instant paidAt,
      String customer) {

    static FoundOrder of(Order order) {
      return new FoundOrder(
          order.id(),
          order.orderNumber(),
          order.status(),
          order.totalAmount(),
          order.currency(),
          order.createdAt(),
          order.paidAt(),
          MaskedAddress.of(order.customerEmail()));
    }
  }

  /**
   * The newest first.
   *
   * @param rejectedReports of an order number that has no order, because its payment was rejected
   */
  record FoundOrders(List<FoundOrder> orders, List<RejectedReport> rejectedReports) {}

  private final Histories histories;
  private final SentPerMinute sent;
  private final Resends resends;
  private final AddressCorrections corrections;
  private final Previews previews;
  private final OrderService orders;
  private final AuditLog audit;

  HistoryController(
      Histories histories,
      SentPerMinute sent,
      Resends resends,
      AddressCorrections corrections,
      Previews previews,
      OrderService orders,
      AuditLog audit) {
    this.histories = histories;
    this.sent = sent;
    this.resends = resends;
    this.corrections = corrections;
    this.previews = previews;
    this.orders = orders;
    this.audit = audit;
  }

  @Operation(operationId = "getOrderHistory", summary = "Get an order's email history")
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
                        "Order " + order + " does not exist."));
    if (full) {
      audit.addressShown(operator.getName(), null, "order " + order);
    }
    return found;
  }

  @Operation(operationId = "findOrders", summary = "Find orders by customer or number")
  @GetMapping("/orders")
  FoundOrders find(
      @RequestParam(defaultValue = "") String customer,
      @RequestParam(defaultValue = "") String orderNumber) {
    if (customer.isBlank() == orderNumber.isBlank()) {
      throw Problems.badRequest("Specify exactly one of the parameters customer and orderNumber.");
    }
    if (orderNumber.isBlank() && !Addresses.isValid(customer.strip())) {
      throw Problems.badRequest("customer: must be an email address, such as ani@example.com");
    }
    List<Order> found =
        customer.isBlank()
            ? orders.ordersByNumber(orderNumber.strip())
            : orders.ordersOf(customer.strip());
    return new FoundOrders(
        found.stream().map(FoundOrder::of).toList(),
        found.isEmpty() && customer.isBlank()
            ? orders.rejectedReports(orderNumber.strip()).reports()
            : List.of());
  }

  @Operation(operationId = "resendEmail", summary = "Resend an email")
  @PostMapping("/orders/{order}/emails")
  OrderHistory resend(
      @PathVariable UUID order, @RequestBody ResendRequest request, Principal operator) {
    if (Boolean.TRUE.equals(request.correctAddress())) {
      corrections.correct(
          order,
          new AddressCorrections.Request(request.to(), request.reason()),
          operator.getName());
    }
    try {
      resends.send(order, request, operator.getName());
    } catch (ErrorResponseException e) {
      if (Boolean.TRUE.equals(request.correctAddress())) {
        e.setDetail(
            "The address was corrected, but nothing was resent. " + e.getBody().getDetail());
      }
      throw e;
    }
    return histories.find(order, false).orElseThrow();
  }

  @Operation(summary = "Correct an order's address for its unsent and later emails")
  @PostMapping("/orders/{order}/corrections")
  OrderHistory correctAddress(
      @PathVariable UUID order,
      @RequestBody AddressCorrections.Request request,
      Principal operator) {
    corrections.correct(order, request, operator.getName());
    return histories.find(order, false).orElseThrow();
  }

  @Operation(summary = "Render one of an order's emails")
  @GetMapping("/orders/{order}/emails/{email}/preview")
  EmailPreview previewEmail(
      @PathVariable UUID order,
      @PathVariable UUID email,
      Principal operator,
      HttpServletRequest request) {
    Problems.requireSightOfAddresses(request);
    EmailPreview preview = previews.of(order, email);
    audit.addressShown(operator.getName(), null, "email " + email + " of order " + order);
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
