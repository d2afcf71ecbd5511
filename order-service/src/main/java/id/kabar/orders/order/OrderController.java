package id.kabar.orders.order;

import id.kabar.orders.api.Problem;
import id.kabar.orders.customer.CustomerName;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.outbox.EventTooLarge;
import id.kabar.orders.outbox.WaitingEvents;
import id.kabar.orders.security.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.beans.PropertyEditorSupport;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The life of an order, over HTTP. */
@Tag(name = "orders")
@RestController
@RequestMapping(path = "/orders", produces = MediaType.APPLICATION_JSON_VALUE)
record OrderController(
    Orders orders,
    Caller caller,
    OrderPayments payments,
    WaitingEvents waiting,
    Supplier<UUID> ids,
    Clock clock) {

  private static final Pattern ID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /** Reads ids in their one usual form; the JDK takes {@code 1-1-1-1-1} for a UUID as well. */
  @InitBinder
  void readIds(WebDataBinder binder) {
    binder.registerCustomEditor(
        UUID.class,
        new PropertyEditorSupport() {
          @Override
          public void setAsText(String text) {
            if (!ID.matcher(text).matches()) {
              throw new IllegalArgumentException("not a UUID");
            }
            setValue(UUID.fromString(text));
          }
        });
  }

  @Operation(summary = "Place an order")
  @ApiResponse(responseCode = "201", description = "Placed; Location is its address")
  @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<Order> place(@RequestBody PlaceOrder request) {
    caller.requireOwn(request.customerEmail());
    Order order = Order.of(request, ids.get(), clock);
    orders.add(order);
    return ResponseEntity.created(URI.create("/orders/" + order.id())).body(order);
  }

  @Operation(summary = "Look at an order")
  @ApiResponse(responseCode = "200", description = "The order")
  @ApiResponse(responseCode = "404", description = "There is no such order")
  @GetMapping("/{id}")
  Order show(@PathVariable UUID id) {
    return own(id);
  }

  /** To whom an order's email goes, written as mail servers take it. */
  record Customer(
      @Schema(type = "string", example = "ani@example.com") EmailAddress customerEmail,
      @Schema(type = "string", example = "Ani Wijaya") @Nullable CustomerName customerName) {}

  @Operation(summary = "Ask whom an order's email goes to")
  @ApiResponse(responseCode = "200", description = "The customer")
  @ApiResponse(responseCode = "404", description = "There is no such order")
  @GetMapping("/{id}/customer")
  Customer customer(@PathVariable UUID id) {
    Order order = own(id);
    return new Customer(order.customerEmail().forMailServers(), order.customerName());
  }

  /** Where the event of an order's payment is. */
  record PaymentEvent(
      State state,
      @Schema(description = "Completes the sentence \"It waits for …\"", example = "a relay")
          @Nullable String waitsFor,
      @Schema(description = "When it is tried again") @Nullable Instant until) {

    enum State {
      /** There is none: the order is not paid. */
      NONE,
      /** In the outbox. */
      WAITING,
      /** It left the outbox: it is in Kafka, unless an operator has discarded it. */
      PUBLISHED
    }

    static final PaymentEvent NONE = new PaymentEvent(State.NONE, null, null);
    static final PaymentEvent PUBLISHED = new PaymentEvent(State.PUBLISHED, null, null);

    static PaymentEvent of(WaitingEvents.Event event) {
      return new PaymentEvent(State.WAITING, event.waitsFor(), event.until());
    }
  }

  @Operation(
      summary = "Ask where the event of an order's payment is",
      description = "Not for customers: it names operators and their reasons.")
  @ApiResponse(
      responseCode = "200",
      description =
          "NONE: the order is not paid. WAITING: the event is in the outbox. PUBLISHED: it left the"
              + " outbox, so it is in Kafka, unless an operator has discarded it")
  @ApiResponse(responseCode = "404", description = "There is no such order")
  @GetMapping("/{id}/event")
  PaymentEvent event(@PathVariable UUID id) {
    caller.requireWholeShop();
    if (own(id).status() != OrderStatus.PAID) {
      return PaymentEvent.NONE;
    }
    return waiting.find(id.toString()).map(PaymentEvent::of).orElse(PaymentEvent.PUBLISHED);
  }

  @Operation(summary = "List orders, newest first")
  @ApiResponse(responseCode = "200", description = "A page of orders")
  @GetMapping
  OrderPage list(
      @Parameter(schema = @Schema(implementation = OrderStatus.class))
          @RequestParam(required = false)
          @Nullable String status,
      @Parameter(description = "The `next` of the page before") @RequestParam(required = false)
          @Nullable String after,
      @Parameter(
              schema =
                  @Schema(type = "integer", minimum = "1", maximum = "100", defaultValue = "20"))
          @RequestParam(required = false)
          @Nullable String limit,
      @Parameter(description = "Only the orders of this mailbox", example = "ani@example.com")
          @RequestParam(required = false)
          @Nullable String customerEmail) {
    OrderQuery query = OrderQuery.of(status, after, limit, customerEmail);
    EmailAddress asked = query.customer();
    if (asked != null) {
      caller.requireOwn(asked);
    }
    return query.answer(orders, asked == null ? caller.customer() : asked);
  }

  @Operation(summary = "Pay an order", description = "Its customer gets one email.")
  @ApiResponse(responseCode = "200", description = "The order, PAID")
  @ApiResponse(responseCode = "404", description = "There is no such order")
  @ApiResponse(responseCode = "409", description = "The order is paid already, or cancelled")
  @PostMapping("/{id}/pay")
  Order pay(@PathVariable UUID id) {
    requireOwn(id);
    return payments.pay(id);
  }

  @Operation(summary = "Cancel an order", description = "Nobody is told.")
  @ApiResponse(responseCode = "200", description = "The order, CANCELLED")
  @ApiResponse(responseCode = "404", description = "There is no such order")
  @ApiResponse(responseCode = "409", description = "The order is cancelled already, or paid")
  @PostMapping("/{id}/cancel")
  Order cancel(@PathVariable UUID id) {
    requireOwn(id);
    return orders.change(id, OrderStatus.CANCELLED, null);
  }

  @ExceptionHandler
  ProblemDetail eventTooLarge(EventTooLarge refusal) {
    return Problem.EVENT_TOO_LARGE.detail(String.valueOf(refusal.getMessage()));
  }

  /** To a customer, the orders of others do not exist. */
  private Order own(UUID id) {
    Order order = orders.find(id);
    if (!caller.covers(order.customerEmail())) {
      throw new OrderNotFound(id);
    }
    return order;
  }

  private void requireOwn(UUID id) {
    if (caller.customer() != null) {
      own(id);
    }
  }
}
