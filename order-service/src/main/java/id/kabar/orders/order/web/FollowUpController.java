package id.kabar.orders.order.web;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.ValidBody;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.ParcelEvent;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.intake.rejection.RejectedRequests;
import id.kabar.orders.intake.rejection.Report;
import id.kabar.orders.intake.rejection.ReportRoute;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.request.OrderRequests;
import id.kabar.orders.order.request.RefundOrder;
import id.kabar.orders.order.request.ShipOrder;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Records refunds and shipments, by order id or by order number. */
@Tag(name = "orders")
@RestController
@RequestMapping(
    consumes = MediaType.APPLICATION_JSON_VALUE,
    produces = MediaType.APPLICATION_JSON_VALUE)
class FollowUpController {

  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @ApiResponse(responseCode = "201", description = "Recorded; the customer gets one email")
  @ApiResponse(responseCode = "200", description = "This reference was already recorded")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @ApiResponse(
      responseCode = "409",
      description =
          "The order is not paid or has another customer or brand, the reference was used with other values, or refunds would exceed the payment")
  @interface IdempotentResponses {}

  private final OrderRequests requests;
  private final RejectedRequests rejected;

  FollowUpController(OrderRequests requests, RejectedRequests rejected) {
    this.rejected = rejected;
    this.requests = requests;
  }

  @Operation(summary = "Report a refund")
  @IdempotentResponses
  @ReportRoute(Report.REFUND)
  @PostMapping("/orders/{id}/refunds")
  ResponseEntity<RefundView> refund(
      @PathVariable UUID id,
      @RequestBody(required = true) @ValidBody RefundOrder request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return recordRefund(id, request, warnings);
  }

  @Operation(summary = "Report a refund by order number")
  @IdempotentResponses
  @ReportRoute(Report.REFUND)
  @PostMapping("/refunds")
  ResponseEntity<RefundView> refundByNumber(
      @RequestBody(required = true) @ValidBody(require = "orderNumber") RefundOrder request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return recordRefund(null, request, warnings);
  }

  @Operation(summary = "Report a shipment")
  @IdempotentResponses
  @ReportRoute(Report.SHIPMENT)
  @PostMapping("/orders/{id}/shipments")
  ResponseEntity<ShipmentView> ship(
      @PathVariable UUID id,
      @RequestBody(required = true) @ValidBody ShipOrder request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return recordShipment(id, request, warnings);
  }

  @Operation(summary = "Report a shipment by order number")
  @IdempotentResponses
  @ReportRoute(Report.SHIPMENT)
  @PostMapping("/shipments")
  ResponseEntity<ShipmentView> shipByNumber(
      @RequestBody(required = true) @ValidBody(require = "orderNumber") ShipOrder request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return recordShipment(null, request, warnings);
  }

  private ResponseEntity<RefundView> recordRefund(
      @Nullable UUID id, RefundOrder request, @Nullable List<InvalidField> warnings) {
    Recorded<OrderRefunded> refund = requests.refund(id, request, Origin.Http.REQUEST);
    rejected.accepted(
        Report.of(Report.REFUND, id, request.orderNumber(), request.reference()), refund.created());
    return RecordedResponse.of(refund)
        .body(RefundView.of(refund.value(), RecordedResponse.warnings(refund, warnings)));
  }

  private ResponseEntity<ShipmentView> recordShipment(
      @Nullable UUID id, ShipOrder request, @Nullable List<InvalidField> warnings) {
    Recorded<? extends ParcelEvent> shipment = requests.ship(id, request, Origin.Http.REQUEST);
    rejected.accepted(
        Report.of(Report.SHIPMENT, id, request.orderNumber(), request.reference()),
        shipment.created());
    return RecordedResponse.of(shipment)
        .body(ShipmentView.of(shipment.value(), RecordedResponse.warnings(shipment, warnings)));
  }
}
