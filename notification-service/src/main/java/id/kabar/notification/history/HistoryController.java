package id.kabar.notification.history;

import id.kabar.notification.customers.OrderService;
import id.kabar.notification.customers.OrderService.OrderUnknown;
import id.kabar.notification.deadletter.Letters;
import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.history.Histories.OrderHistory;
import id.kabar.notification.operator.MaskedAddress;
import id.kabar.notification.operator.Problems;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** "Where is my email?", for the person who is asked. */
@RestController
record HistoryController(
    Histories histories, Resends resends, OrderService orders, Letters letters) {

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
                () -> Problems.of(HttpStatus.NOT_FOUND, "no-such-order", "No order " + order));
    if (full) {
      letters.seen(operator.getName(), null, "order " + order);
    }
    return found;
  }

  /** An order of a customer. */
  record Found(
      UUID id, String status, Instant createdAt, @Nullable Instant paidAt, String customer) {}

  /** Orders of a mailbox, the latest first. */
  record Orders(List<Found> orders) {}

  @GetMapping("/orders")
  Orders find(@RequestParam String customer) {
    String address = customer.strip();
    if (!OrderPaid.isAddress(address)) {
      throw Problems.badRequest("customer: give an email address, such as ani@example.com");
    }
    return new Orders(
        orders.ordersOf(address).stream()
            .map(
                order ->
                    new Found(
                        order.id(),
                        order.status(),
                        order.createdAt(),
                        order.paidAt(),
                        MaskedAddress.of(order.customerEmail())))
            .toList());
  }

  /**
   * Whom to send it to, and why.
   *
   * @param to null for the order's own address
   * @param key the same for a second click; null for a new one
   */
  record SendAgain(@Nullable String to, @Nullable String reason, @Nullable UUID key) {}

  @PostMapping("/orders/{order}/emails")
  OrderHistory sendAgain(
      @PathVariable UUID order, @RequestBody SendAgain request, Principal operator) {
    String to = request.to() == null || request.to().isBlank() ? null : request.to();
    UUID key = request.key() == null ? UUID.randomUUID() : request.key();
    resends.send(order, to, key, operator.getName(), Problems.reason(request.reason()));
    return histories.find(order, false).orElseThrow();
  }

  /** Emails that the provider accepted in the last hour, minute by minute. */
  @GetMapping("/sent")
  List<Histories.Minute> sent() {
    return histories.sent();
  }

  @ExceptionHandler
  ProblemDetail unknown(OrderUnknown e) {
    String why = String.valueOf(e.getMessage());
    return e.isForGood()
        ? Problems.detail(HttpStatus.NOT_FOUND, "no-such-order", why)
        : Problems.detail(HttpStatus.SERVICE_UNAVAILABLE, "order-service-unavailable", why);
  }
}
