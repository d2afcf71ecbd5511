package id.kabar.orders.order.web;

import id.kabar.orders.event.EmailRequested;
import id.kabar.orders.event.Event;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.VisibleOrders;
import id.kabar.orders.order.correction.AddressChanges;
import id.kabar.orders.order.correction.AddressState;
import id.kabar.orders.order.history.OrderEvents;
import id.kabar.orders.order.web.EventViews.EventList;
import id.kabar.orders.order.web.EventViews.State;
import id.kabar.orders.outbox.WaitingEvents;
import id.kabar.orders.security.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows an order's events, their publication state and their personal fields. */
@Tag(name = "orders")
@RestController
@RequestMapping(path = "/orders/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
class OrderEventController {

  @Schema(name = "PaymentEvent")
  record PaymentEvent(
      State state,
      @Schema(description = "What the event is waiting for", example = "a relay")
          @Nullable String waitsFor,
      @Schema(description = "The time of the next attempt") @Nullable Instant until) {}

  private final VisibleOrders orders;
  private final OrderEvents events;
  private final WaitingEvents waiting;
  private final EventViews views;
  private final AddressChanges addresses;
  private final Caller caller;

  OrderEventController(
      VisibleOrders orders,
      OrderEvents events,
      WaitingEvents waiting,
      EventViews views,
      AddressChanges addresses,
      Caller caller) {
    this.orders = orders;
    this.events = events;
    this.waiting = waiting;
    this.views = views;
    this.addresses = addresses;
    this.caller = caller;
  }

  @Operation(summary = "Get the personal fields of an order's events")
  @ApiResponse(
      responseCode = "200",
      description = "The fields that orders.events.addresses=false omits from events")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @GetMapping("/customer")
  Customer customer(
      @PathVariable UUID id,
      @Parameter(description = "Adds the fields of this refund, shipment or requested email")
          @RequestParam(required = false)
          @Nullable UUID eventId) {
    // Read first: otherwise a correction in between would confirm the replaced address.
    AddressState state = addresses.statesOf(List.of(id)).stream().findFirst().orElse(null);
    Order order = orders.find(id);
    Event event =
        Optional.ofNullable(eventId)
            .flatMap(it -> events.find(order, it))
            // A requested email may be the shop's internal note about the order.
            .filter(it -> caller.isShop() || !(it instanceof EmailRequested))
            .orElse(null);
    return Customer.of(
        event == null ? order.snapshot() : event.addressee(),
        event,
        state,
        eventId != null && order.changes().revision() != null);
  }

  @Operation(summary = "Get the publication state of an order's payment event")
  @ApiResponse(
      responseCode = "200",
      description =
          "NONE: the order is not paid, or was paid with notify false. WAITING: the event is in the outbox. PUBLISHED: it is in Kafka, unless an operator discarded it")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @GetMapping("/event")
  PaymentEvent event(@PathVariable UUID id) {
    caller.requireWholeShop();
    if (!orders.find(id).hasReceipt()) {
      return new PaymentEvent(State.NONE, null, null);
    }
    return waiting.find(id.toString()).stream()
        .filter(it -> it.type().equals(OrderPaid.TYPE))
        .findFirst()
        .map(it -> new PaymentEvent(State.WAITING, it.waitsFor(), it.until()))
        .orElse(new PaymentEvent(State.PUBLISHED, null, null));
  }

  @Operation(summary = "List an order's events, changes, address corrections and rejected reports")
  @ApiResponse(responseCode = "200", description = "The events, oldest first")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @GetMapping("/events")
  EventList listOrderEvents(
      @PathVariable UUID id,
      @Parameter(
              description =
                  "False omits the items, adjustments, data and details, which can make each event large")
          @RequestParam(defaultValue = "true")
          boolean content,
      @Parameter(description = "Only the event at this position, from 1")
          @RequestParam(required = false)
          @Nullable Integer sequence) {
    caller.requireWholeShop();
    return views.listOf(orders.find(id), content, sequence);
  }
}
