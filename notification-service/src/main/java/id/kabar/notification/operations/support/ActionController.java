package id.kabar.notification.operations.support;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.recovery.redelivery.Arrivals;
import id.kabar.notification.recovery.redelivery.Redeliveries;
import id.kabar.notification.recovery.redelivery.RedeliveryRequest;
import id.kabar.notification.status.HistoryQueries;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Lets support staff send an email again, confirm its arrival and correct an address. */
@RestController
class ActionController {

  record ArrivalRequest(@Nullable String reason) {}

  private final Redeliveries redeliveries;
  private final Arrivals arrivals;
  private final AddressCorrections corrections;
  private final Histories histories;
  private final HistoryQueries queries;
  private final OrderService orders;

  ActionController(
      Redeliveries redeliveries,
      Arrivals arrivals,
      AddressCorrections corrections,
      Histories histories,
      HistoryQueries queries,
      OrderService orders) {
    this.redeliveries = redeliveries;
    this.arrivals = arrivals;
    this.corrections = corrections;
    this.histories = histories;
    this.queries = queries;
    this.orders = orders;
  }

  @Operation(operationId = "resendEmail", summary = "Resend an email")
  @PostMapping("/orders/{order}/emails")
  OrderHistory resend(
      @PathVariable UUID order, @RequestBody ResendRequest request, Principal operator) {
    HistorySubject subject = HistorySubject.of(order, orders);
    var resend =
        new RedeliveryRequest(
            subject.aggregateId(),
            requireNonNullElse(request.key(), UUID.randomUUID()),
            TypedAddress.optional(request.to()),
            operator.getName(),
            Problems.reason(request.reason()));
    UUID email = subject.selected(request.email());
    if (!Boolean.TRUE.equals(request.correctAddress())) {
      redeliveries.resend(email, resend);
      return histories.afterAction(order, operator);
    }
    AddressCorrections.Made correction =
        corrections.correct(
            subject,
            request.email(),
            new AddressCorrections.Request(request.to(), request.reason(), false),
            operator.getName());
    AddressCorrections.thenSend(() -> redeliveries.resendAfterCorrection(email, resend));
    return histories.afterCorrection(order, correction, operator);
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
    if (request.key() == null) {
      throw Problems.badRequest("key: required; use a new UUID, and the same one for a retry");
    }
    String reason =
        requireNonNullElse(Problems.optionalReason(request.reason()), RedeliveryRequest.NO_REASON);
    String to = TypedAddress.optional(request.to());
    boolean toCustomer = Boolean.TRUE.equals(request.toCustomer());
    if (toCustomer && to != null) {
      throw Problems.badRequest("toCustomer: omit to, because an email has one recipient");
    }
    UUID aggregate = HistorySubject.of(order, orders).aggregateId();
    redeliveries.sendAgain(
        email,
        Boolean.TRUE.equals(request.acceptDuplicate()),
        toCustomer,
        new RedeliveryRequest(aggregate, request.key(), to, operator.getName(), reason));
    return histories.afterAction(order, operator);
  }

  @Operation(operationId = "confirmArrival", summary = "Close an unknown outcome as arrived")
  @PostMapping("/orders/{order}/emails/{email}/arrived")
  OrderHistory confirmArrival(
      @PathVariable UUID order,
      @PathVariable UUID email,
      @RequestBody(required = false) @Nullable ArrivalRequest request,
      Principal operator) {
    String reason = Problems.optionalReason(request == null ? null : request.reason());
    // Needs order-service only if the route names a requested email of an order.
    UUID aggregate =
        queries.of(order, List.of()).email(email).isPresent()
            ? order
            : HistorySubject.of(order, orders).aggregateId();
    boolean confirmed = arrivals.confirm(aggregate, email, operator.getName(), reason);
    return histories.afterClosing(order, !confirmed, operator);
  }

  @Operation(summary = "Correct an order's address for its unsent and later emails")
  @PostMapping("/orders/{order}/corrections")
  OrderHistory correctAddress(
      @PathVariable UUID order,
      @RequestBody AddressCorrections.Request request,
      Principal operator) {
    AddressCorrections.Made correction =
        corrections.correct(HistorySubject.of(order, orders), null, request, operator.getName());
    return histories.afterCorrection(order, correction, operator);
  }
}
