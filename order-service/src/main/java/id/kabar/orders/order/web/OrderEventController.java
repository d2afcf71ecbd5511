package id.kabar.orders.order.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.attachment.Attachments;
import id.kabar.orders.customer.CustomerName;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.OrderSnapshot;
import id.kabar.orders.event.Parcel;
import id.kabar.orders.event.ParcelEvent;
import id.kabar.orders.order.AddressCorrection;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderCorrections;
import id.kabar.orders.order.OrderEvents;
import id.kabar.orders.order.VisibleOrders;
import id.kabar.orders.outbox.WaitingEvents;
import id.kabar.orders.receipt.Adjustment;
import id.kabar.orders.receipt.Details;
import id.kabar.orders.receipt.Item;
import id.kabar.orders.rejection.RejectedReport;
import id.kabar.orders.rejection.RejectedReports;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Shows an order's events, their publication state and their personal fields. */
@Tag(name = "orders")
@RestController
@RequestMapping(path = "/orders/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
class OrderEventController {

  enum State {
    NONE,
    WAITING,
    PUBLISHED,
    DISCARDED
  }

  @Schema(name = "PaymentEvent")
  record PaymentEvent(
      State state,
      @Schema(description = "What the event is waiting for", example = "a relay")
          @Nullable String waitsFor,
      @Schema(description = "The time of the next attempt") @Nullable Instant until) {}

  @Schema(name = "EventView")
  record EventView(
      @Schema(description = "Null for a payment recorded by version 0.1.0") @Nullable UUID eventId,
      @Schema(example = "id.kabar.OrderPaid.v1") String type,
      Instant occurredAt,
      State state,
      @Nullable String waitsFor,
      @Nullable Instant until,
      @Schema(description = "The event, including its personal fields") JsonNode data) {}

  /**
   * A correction in an order's history.
   *
   * @param caller the subject of the request's token, or shop-outbox; null if the API is open
   */
  @Schema(name = "CorrectionView")
  record CorrectionView(
      Instant correctedAt,
      @Nullable String caller,
      @Nullable String requestedBy,
      @Nullable String reason) {

    static CorrectionView of(AddressCorrection correction) {
      return new CorrectionView(
          correction.correctedAt(),
          correction.caller(),
          correction.requestedBy(),
          correction.reason());
    }
  }

  @Schema(name = "EventList")
  record EventList(
      List<EventView> events,
      List<CorrectionView> corrections,
      List<RejectedReport> rejectedReports) {}

  /** The address is in the form that mail servers accept. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @Schema(name = "Customer")
  record Customer(
      @Schema(type = "string", example = "ani@example.com") EmailAddress customerEmail,
      @Schema(type = "string", example = "Ani Wijaya") @JsonInclude
          @Nullable CustomerName customerName,
      @Nullable List<Item> items,
      @Nullable JsonNode data,
      @Nullable String reason,
      @Nullable String carrier,
      @Nullable String trackingNumber,
      @Nullable String trackingUrl,
      @Nullable List<Adjustment> adjustments,
      @Nullable Details details) {

    static Customer of(OrderSnapshot order, @Nullable OrderEvent event) {
      Parcel parcel = event instanceof ParcelEvent it ? it.parcel() : null;
      OrderRefunded refund = event instanceof OrderRefunded it ? it : null;
      return new Customer(
          order.customerEmail(),
          order.customerName(),
          order.receipt().items(),
          order.receipt().data(),
          refund == null ? null : refund.reason(),
          parcel == null ? null : parcel.carrier(),
          parcel == null ? null : parcel.trackingNumber(),
          parcel == null ? null : parcel.trackingUrl(),
          order.receipt().adjustments(),
          parcel != null ? parcel.details() : refund == null ? null : refund.details());
    }
  }

  private final VisibleOrders orders;
  private final OrderEvents events;
  private final WaitingEvents waiting;
  private final OrderCorrections corrections;
  private final RejectedReports rejected;
  private final Attachments attachments;
  private final Caller caller;
  private final JsonMapper json;

  OrderEventController(
      VisibleOrders orders,
      OrderEvents events,
      WaitingEvents waiting,
      OrderCorrections corrections,
      RejectedReports rejected,
      Attachments attachments,
      Caller caller,
      JsonMapper json) {
    this.orders = orders;
    this.events = events;
    this.waiting = waiting;
    this.corrections = corrections;
    this.rejected = rejected;
    this.attachments = attachments;
    this.caller = caller;
    this.json = json;
  }

  @Operation(summary = "Get the personal fields of an order's events")
  @ApiResponse(
      responseCode = "200",
      description = "The fields that orders.events.addresses=false omits from events")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @GetMapping("/customer")
  Customer customer(
      @PathVariable UUID id,
      @Parameter(description = "Adds the fields of this refund or shipment")
          @RequestParam(required = false)
          @Nullable UUID eventId) {
    Order order = orders.find(id);
    OrderEvent event =
        events.of(order).stream()
            .filter(it -> it.eventId().equals(eventId))
            .findFirst()
            .orElse(null);
    return Customer.of(order.snapshot(), event);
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

  @Operation(summary = "List an order's events, address corrections and rejected reports")
  @ApiResponse(responseCode = "200", description = "The events, oldest first")
  @ApiResponse(responseCode = "404", description = "Order not found")
  @GetMapping("/events")
  EventList listOrderEvents(@PathVariable UUID id) {
    caller.requireWholeShop();
    Order order = orders.find(id);
    List<OrderEvent> all = events.of(order);
    // Read second: otherwise an event committed in between would appear as published.
    List<WaitingEvents.Event> unpublished = waiting.find(id.toString());
    List<WaitingEvents.Discarded> discarded = waiting.discarded(id);
    return new EventList(
        all.stream().map(event -> view(order, event, unpublished, discarded)).toList(),
        corrections.of(id).stream().map(CorrectionView::of).toList(),
        rejected.ofOrder(id, order.orderNumber()));
  }

  private EventView view(
      Order order,
      OrderEvent event,
      List<WaitingEvents.Event> unpublished,
      List<WaitingEvents.Discarded> discarded) {
    UUID eventId = event instanceof OrderPaid ? order.paymentEventId() : event.eventId();
    Optional<WaitingEvents.Event> row =
        unpublished.stream()
            .filter(
                it -> eventId == null ? it.type().equals(event.type()) : it.id().equals(eventId))
            .findFirst();
    State finalState =
        discarded.stream()
                .anyMatch(
                    it ->
                        eventId == null ? it.type().equals(event.type()) : it.id().equals(eventId))
            ? State.DISCARDED
            : State.PUBLISHED;
    return new EventView(
        eventId,
        event.cloudEventType(),
        event.occurredAt(),
        row.isPresent() ? State.WAITING : finalState,
        row.map(WaitingEvents.Event::waitsFor).orElse(null),
        row.map(WaitingEvents.Event::until).orElse(null),
        attachments.withSummary(event.eventId(), json.valueToTree(event)));
  }
}
