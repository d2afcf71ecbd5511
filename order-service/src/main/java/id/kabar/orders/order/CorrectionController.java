package id.kabar.orders.order;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.ValidBody;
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
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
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

/** Corrects addresses, and lists the corrected orders for notification-service. */
@Tag(name = "orders")
@RestController
@RequestMapping(produces = MediaType.APPLICATION_JSON_VALUE)
class CorrectionController {

  /** Covers a correction that commits late, and the clocks of other instances. */
  private static final Duration OVERLAP = Duration.ofMinutes(2);

  @Schema(name = "CorrectedOrders")
  record CorrectedOrders(
      List<UUID> orderIds, @Schema(description = "The `since` of the next request") Instant next) {}

  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @ApiResponse(
      responseCode = "201",
      description = "Corrected; unsent and later emails go to this address")
  @ApiResponse(responseCode = "200", description = "The order already had this address")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @ApiResponse(responseCode = "409", description = "The customer was erased")
  @interface CorrectionResponses {}

  private final OrderCorrections corrections;
  private final AddressCorrections audit;
  private final Caller caller;
  private final Clock clock;

  CorrectionController(
      OrderCorrections corrections, AddressCorrections audit, Caller caller, Clock clock) {
    this.corrections = corrections;
    this.audit = audit;
    this.caller = caller;
    this.clock = clock;
  }

  @Operation(summary = "Correct an order's address")
  @CorrectionResponses
  @PostMapping(path = "/orders/{id}/corrections", consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<OrderView> correct(
      @PathVariable UUID id,
      @RequestBody(required = true) @ValidBody CorrectAddress request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return recordCorrection(id, request, warnings);
  }

  @Operation(summary = "Correct an order's address by order number")
  @CorrectionResponses
  @PostMapping(path = "/corrections", consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<OrderView> correctByNumber(
      @RequestBody(required = true) @ValidBody(require = "orderNumber") CorrectAddress request,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return recordCorrection(null, request, warnings);
  }

  @Operation(
      summary = "List the orders whose address was corrected",
      description = "An order can be listed more than once.")
  @ApiResponse(responseCode = "200", description = "The ids of the orders")
  @GetMapping("/corrected-orders")
  CorrectedOrders listCorrectedOrders(@RequestParam(required = false) @Nullable Instant since) {
    Instant now = clock.instant();
    Instant from =
        since == null || since.isBefore(Instant.EPOCH) || since.isAfter(now)
            ? Instant.EPOCH
            : since;
    return new CorrectedOrders(audit.findOrdersCorrectedSince(from), now.minus(OVERLAP));
  }

  private ResponseEntity<OrderView> recordCorrection(
      @Nullable UUID id, CorrectAddress request, @Nullable List<InvalidField> warnings) {
    caller.requireWholeShop();
    Recorded<Order> order = corrections.correct(id, request, caller.name());
    return ResponseEntity.status(order.status()).body(OrderView.of(order.value(), warnings));
  }
}
