package id.kabar.orders.order.web;

import id.kabar.orders.api.FolderName;
import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.ValidBody;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.intake.rejection.RejectedRequests;
import id.kabar.orders.intake.rejection.Report;
import id.kabar.orders.intake.rejection.ReportRoute;
import id.kabar.orders.order.Cancellation;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderStatus;
import id.kabar.orders.order.Payment;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.VisibleOrders;
import id.kabar.orders.order.history.Submission;
import id.kabar.orders.order.payment.OrderCancellations;
import id.kabar.orders.order.payment.OrderPayments;
import id.kabar.orders.order.request.OrderRequests;
import id.kabar.orders.order.request.PayOrder;
import id.kabar.orders.order.request.PlaceOrder;
import id.kabar.orders.order.request.ReportCancellation;
import id.kabar.orders.security.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Places, pays, cancels and lists orders. */
@Tag(name = "orders")
@RestController
@RequestMapping(produces = MediaType.APPLICATION_JSON_VALUE)
class OrderController {

  private final VisibleOrders orders;
  private final OrderPayments payments;
  private final OrderCancellations cancellations;
  private final Caller caller;
  private final OrderRequests requests;
  private final RejectedRequests rejected;

  OrderController(
      VisibleOrders orders,
      OrderPayments payments,
      OrderCancellations cancellations,
      Caller caller,
      OrderRequests requests,
      RejectedRequests rejected) {
    this.rejected = rejected;
    this.orders = orders;
    this.payments = payments;
    this.cancellations = cancellations;
    this.caller = caller;
    this.requests = requests;
  }

  @Operation(
      summary = "Report a payment",
      description =
          "Creates and pays an order, or pays the pending order of that number. Idempotent by orderNumber: the customer gets one receipt.")
  @ApiResponse(responseCode = "201", description = "This request recorded the payment")
  @ApiResponse(responseCode = "200", description = "The payment was already recorded")
  @ApiResponse(
      responseCode = "409",
      description =
          "The order of this number has another customer or currency; without a revision, also if it has another amount or is cancelled")
  @ReportRoute(Report.PAYMENT)
  @PostMapping(path = "/payments", consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<OrderView> reportPayment(
      @RequestBody(required = true) @ValidBody(require = "orderNumber") PlaceOrder request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return withLocation(
        accepted(Report.PAYMENT, requests.pay(request, Origin.Http.REQUEST)), warnings);
  }

  @Operation(
      summary = "Place an order",
      description =
          "With payLater, the customer gets one order confirmation, and the request is idempotent by orderNumber. With a higher revision, it changes the order of that number.")
  @ApiResponse(
      responseCode = "200",
      description =
          "With payLater: the order was already confirmed or paid. With a revision: the order already existed")
  @ApiResponse(responseCode = "201", description = "The PENDING order; Location is its URL")
  @ApiResponse(responseCode = "409", description = "Another order has this number")
  @ReportRoute(Report.CONFIRMATION)
  @PostMapping(path = "/orders", consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<OrderView> place(
      @RequestBody(required = true) @ValidBody PlaceOrder request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    Recorded<Order> order = requests.place(request, Origin.Http.REQUEST);
    return withLocation(
        Boolean.TRUE.equals(request.payLater()) ? accepted(Report.CONFIRMATION, order) : order,
        warnings);
  }

  @Operation(summary = "Get an order")
  @ApiResponse(responseCode = "200", description = "The order")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @GetMapping("/orders/{id}")
  OrderView show(@PathVariable UUID id) {
    return OrderView.of(orders.find(id));
  }

  @Operation(summary = "List orders, newest first")
  @ApiResponse(responseCode = "200", description = "A page of orders")
  @GetMapping("/orders")
  OrderPage list(
      @Parameter(schema = @Schema(implementation = OrderStatus.class))
          @RequestParam(required = false)
          @Nullable String status,
      @Parameter(description = "The `next` of the previous page") @RequestParam(required = false)
          @Nullable String after,
      @Parameter(
              description = "The maximum page size; a page of very large orders has fewer",
              schema =
                  @Schema(type = "integer", minimum = "1", maximum = "100", defaultValue = "20"))
          @RequestParam(required = false)
          @Nullable String limit,
      @Parameter(description = "Only the orders of this mailbox", example = "ani@example.com")
          @RequestParam(required = false)
          @Nullable String customerEmail,
      @Parameter(description = "Only the order with this number") @RequestParam(required = false)
          @Nullable String orderNumber) {
    return OrderPage.of(
        orders.list(OrderListParameters.parse(status, after, limit, customerEmail, orderNumber)));
  }

  @Operation(summary = "Pay an order", description = "The customer gets one receipt.")
  @ApiResponse(responseCode = "200", description = "The PAID order")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @ApiResponse(responseCode = "409", description = "The order is already paid, or cancelled")
  @ReportRoute(Report.PAYMENT)
  @PostMapping("/orders/{id}/pay")
  OrderView pay(
      @PathVariable UUID id,
      @RequestBody @ValidBody(optional = true) PayOrder payment,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    Payment paid = caller.isShop() ? payment.toPayment() : Payment.NOW;
    Recorded<Order> order = payments.pay(id, paid, Submission.overHttp(payment.attachments()));
    rejected.accepted(Report.of(Report.PAYMENT, id, null, null), false);
    return view(order, warnings);
  }

  @Operation(
      summary = "Cancel an order",
      description = "Sends an email only if orders.events.cancellations is true.")
  @ApiResponse(responseCode = "200", description = "The CANCELLED order")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @ApiResponse(
      responseCode = "409",
      description = "The order is already cancelled or paid, or has another brand")
  @PostMapping("/orders/{id}/cancel")
  OrderView cancel(
      @PathVariable UUID id,
      @RequestBody @ValidBody(optional = true) CancelOrder cancellation,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    Cancellation request =
        caller.isShop()
            ? new Cancellation(cancellation.revision(), cancellation.cancelledAt())
            : Cancellation.NOW;
    String brand = caller.isShop() ? FolderName.textOf(cancellation.brand()) : null;
    return view(
        cancellations.cancel(id, brand, request, Submission.overHttp(cancellation.attachments())),
        warnings);
  }

  @Operation(
      summary = "Report a cancellation",
      description =
          "Cancels the pending or paid order of that number; a paid one stays PAID. The customer gets one email unless notify is false.")
  @ApiResponse(responseCode = "201", description = "This request recorded the cancellation")
  @ApiResponse(responseCode = "200", description = "It was already recorded, or is outdated")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @ApiResponse(responseCode = "409", description = "The order has another customer or brand")
  @ReportRoute(Report.CANCELLATION)
  @PostMapping(path = "/cancellations", consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<OrderView> reportCancellation(
      @RequestBody(required = true) @ValidBody ReportCancellation request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return withLocation(
        accepted(Report.CANCELLATION, requests.cancel(request, Origin.Http.REQUEST)), warnings);
  }

  private Recorded<Order> accepted(String kind, Recorded<Order> order) {
    rejected.accepted(Report.of(kind, null, order.value().orderNumber(), null), order.created());
    return order;
  }

  private static ResponseEntity<OrderView> withLocation(
      Recorded<Order> order, @Nullable List<InvalidField> warnings) {
    return RecordedResponse.of(order)
        .location(URI.create("/orders/" + order.value().id()))
        .body(view(order, warnings));
  }

  private static OrderView view(Recorded<Order> order, @Nullable List<InvalidField> warnings) {
    return OrderView.of(order.value(), RecordedResponse.warnings(order, warnings));
  }
}
