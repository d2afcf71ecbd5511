package id.kabar.orders.order;

import id.kabar.orders.api.ValidBody;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.OrderShipped;
import id.kabar.orders.security.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Records refunds and shipments, by order id or by order number. */
@Tag(name = "orders")
@RestController
@RequestMapping(
    consumes = MediaType.APPLICATION_JSON_VALUE,
    produces = MediaType.APPLICATION_JSON_VALUE)
class FollowUpController {

  @Schema(name = "RefundView")
  record RefundView(
      UUID orderId,
      UUID eventId,
      String reference,
      long amount,
      String currency,
      @Schema(description = "The order's refunds up to and including this one") long refundedAmount,
      @Nullable String reason,
      Instant createdAt) {

    static RefundView of(OrderRefunded event) {
      return new RefundView(
          event.order().orderId(),
          event.eventId(),
          event.reference(),
          event.amount(),
          event.order().currency(),
          event.refundedAmount(),
          event.reason(),
          event.occurredAt());
    }
  }

  @Schema(name = "ShipmentView")
  record ShipmentView(
      UUID orderId,
      UUID eventId,
      String reference,
      @Nullable String carrier,
      @Nullable String trackingNumber,
      @Nullable String trackingUrl,
      Instant createdAt) {

    static ShipmentView of(OrderShipped event) {
      return new ShipmentView(
          event.order().orderId(),
          event.eventId(),
          event.reference(),
          event.carrier(),
          event.trackingNumber(),
          event.trackingUrl(),
          event.occurredAt());
    }
  }

  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @ApiResponse(responseCode = "201", description = "Recorded; the customer gets one email")
  @ApiResponse(responseCode = "200", description = "This reference was already recorded")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @ApiResponse(
      responseCode = "409",
      description =
          "The order is not paid, the reference was used with other values, or refunds would exceed the payment")
  @interface IdempotentResponses {}

  private final OrderFollowUps followUps;
  private final Caller caller;

  FollowUpController(OrderFollowUps followUps, Caller caller) {
    this.followUps = followUps;
    this.caller = caller;
  }

  @Operation(summary = "Report a refund")
  @IdempotentResponses
  @PostMapping("/orders/{id}/refunds")
  ResponseEntity<RefundView> refund(
      @PathVariable UUID id, @RequestBody(required = true) @ValidBody RefundOrder request) {
    return recordRefund(id, request);
  }

  @Operation(summary = "Report a refund by order number")
  @IdempotentResponses
  @PostMapping("/refunds")
  ResponseEntity<RefundView> refundByNumber(
      @RequestBody(required = true) @ValidBody(require = "orderNumber") RefundOrder request) {
    return recordRefund(null, request);
  }

  @Operation(summary = "Report a shipment")
  @IdempotentResponses
  @PostMapping("/orders/{id}/shipments")
  ResponseEntity<ShipmentView> ship(
      @PathVariable UUID id, @RequestBody(required = true) @ValidBody ShipOrder request) {
    return recordShipment(id, request);
  }

  @Operation(summary = "Report a shipment by order number")
  @IdempotentResponses
  @PostMapping("/shipments")
  ResponseEntity<ShipmentView> shipByNumber(
      @RequestBody(required = true) @ValidBody(require = "orderNumber") ShipOrder request) {
    return recordShipment(null, request);
  }

  private ResponseEntity<RefundView> recordRefund(@Nullable UUID id, RefundOrder request) {
    caller.requireWholeShop();
    Recorded<OrderRefunded> refund = followUps.refund(id, request);
    return ResponseEntity.status(refund.status()).body(RefundView.of(refund.value()));
  }

  private ResponseEntity<ShipmentView> recordShipment(@Nullable UUID id, ShipOrder request) {
    caller.requireWholeShop();
    Recorded<OrderShipped> shipment = followUps.ship(id, request);
    return ResponseEntity.status(shipment.status()).body(ShipmentView.of(shipment.value()));
  }
}
