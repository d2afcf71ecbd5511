package id.kabar.notification.operations.support;

import id.kabar.notification.deadletter.AuditLog;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lets support staff find an order or a requested email, and see its history. */
@RestController
class HistoryController {

  private final Histories histories;
  private final OrderSearch search;
  private final SentPerMinute sent;
  private final Previews previews;
  private final OrderService orders;
  private final AuditLog audit;

  HistoryController(
      Histories histories,
      OrderSearch search,
      SentPerMinute sent,
      Previews previews,
      OrderService orders,
      AuditLog audit) {
    this.histories = histories;
    this.search = search;
    this.sent = sent;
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
            .find(order, full, Problems.maySeeCustomerData(request), operator)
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
      @RequestParam(defaultValue = "") String key,
      HttpServletRequest request) {
    return search.find(
        customer.strip(), orderNumber.strip(), key.strip(), Problems.maySeeCustomerData(request));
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
    String ofOrder =
        subject instanceof HistorySubject.OfOrder ? " of order " + subject.aggregateId() : "";
    audit.addressShown(operator.getName(), null, "email " + email + ofOrder);
    return preview;
  }

  @Operation(operationId = "countSentEmails", summary = "Count sent emails per minute")
  @GetMapping("/sent")
  List<SentPerMinute.Minute> sent() {
    return sent.lastHour();
  }
}
