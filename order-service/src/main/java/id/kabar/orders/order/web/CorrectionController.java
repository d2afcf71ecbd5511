package id.kabar.orders.order.web;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.OrderPaths;
import id.kabar.orders.api.ValidBody;
import id.kabar.orders.intake.recovery.TableEnd;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.request.CorrectAddress;
import id.kabar.orders.order.request.OrderRequests;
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
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Corrects addresses. */
@Tag(name = "orders")
@RestController
@RequestMapping(produces = MediaType.APPLICATION_JSON_VALUE)
class CorrectionController {

  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @ApiResponse(
      responseCode = "201",
      description = "Corrected; unsent and later emails go to this address")
  @ApiResponse(responseCode = "200", description = "The order already had this address")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @ApiResponse(
      responseCode = "409",
      description =
          "The customer was erased; or a correction has replaced this address, and the request has neither an Idempotency-Key nor requestedBy")
  @interface CorrectionResponses {}

  private final OrderRequests requests;
  private final TableEnd tableEnd;

  CorrectionController(OrderRequests requests, TableEnd tableEnd) {
    this.requests = requests;
    this.tableEnd = tableEnd;
  }

  @Operation(summary = "Correct an order's address")
  @CorrectionResponses
  @PostMapping(path = "/orders/{id}/corrections", consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<OrderView> correct(
      @PathVariable UUID id,
      @RequestBody(required = true) @ValidBody CorrectAddress request,
      @RequestHeader HttpHeaders headers,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return recordCorrection(id, request, headers, warnings);
  }

  @Operation(summary = "Correct an order's address by order number")
  @CorrectionResponses
  @PostMapping(path = "/corrections", consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<OrderView> correctByNumber(
      @RequestBody(required = true) @ValidBody(require = "orderNumber") CorrectAddress request,
      @RequestHeader HttpHeaders headers,
      @RequestAttribute(name = ValidBody.WARNINGS, required = false)
          @Nullable List<InvalidField> warnings) {
    return recordCorrection(null, request, headers, warnings);
  }

  private ResponseEntity<OrderView> recordCorrection(
      @Nullable UUID id,
      CorrectAddress request,
      HttpHeaders headers,
      @Nullable List<InvalidField> warnings) {
    boolean hasKey = headers.containsHeader(OrderPaths.IDEMPOTENCY_KEY);
    Recorded<Order> order = requests.correct(id, request, hasKey, tableEnd);
    return RecordedResponse.of(order).body(OrderView.of(order.value(), warnings));
  }
}
