package id.kabar.orders.order.web;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import id.kabar.orders.attachment.Attachments;
import id.kabar.orders.event.EmailRequested;
import id.kabar.orders.event.Event;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.intake.rejection.RejectedReport;
import id.kabar.orders.intake.rejection.RejectedReports;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderChange;
import id.kabar.orders.order.correction.AddressCorrection;
import id.kabar.orders.order.correction.OrderCorrections;
import id.kabar.orders.order.history.OrderEvents;
import id.kabar.orders.outbox.WaitingEvents;
import id.kabar.orders.values.receipt.Receipt;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Shows events with their publication state. */
@Component
public class EventViews {

  enum State {
    NONE,
    WAITING,
    PUBLISHED,
    DISCARDED
  }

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
  public record EventList(
      List<EventView> events,
      List<CorrectionView> corrections,
      List<RejectedReport> rejectedReports,
      List<OrderChange> changes) {}

  @JsonIgnoreProperties({"items", "adjustments", "data"})
  private interface WithoutContent {}

  private final OrderEvents events;
  private final WaitingEvents waiting;
  private final OrderCorrections corrections;
  private final RejectedReports rejected;
  private final Attachments attachments;
  private final JsonMapper json;
  private final JsonMapper withoutContent;

  EventViews(
      OrderEvents events,
      WaitingEvents waiting,
      OrderCorrections corrections,
      RejectedReports rejected,
      Attachments attachments,
      JsonMapper json) {
    this.events = events;
    this.waiting = waiting;
    this.corrections = corrections;
    this.rejected = rejected;
    this.attachments = attachments;
    this.json = json;
    this.withoutContent = json.rebuild().addMixIn(Receipt.class, WithoutContent.class).build();
  }

  EventList listOf(Order order, boolean content, @Nullable Integer sequence) {
    List<Event> listed =
        events.withoutDetails(order).stream()
            .filter(it -> sequence == null || it.position().sequence() == sequence)
            .toList();
    Function<Event, ObjectNode> data =
        content
            ? it -> json.valueToTree(events.find(order, it.eventId()).orElse(it))
            : withoutContent::valueToTree;
    return new EventList(
        views(order.id(), listed, order.paymentEventId(), data),
        corrections.of(order.id()).stream().map(CorrectionView::of).toList(),
        rejected.ofOrder(order.id(), order.orderNumber()),
        order.changes().history());
  }

  public EventList listOf(EmailRequested email) {
    return new EventList(
        views(email.aggregateId(), List.of(email), null, json::valueToTree),
        List.of(),
        List.of(),
        List.of());
  }

  /** Builds each view only when the response writes it, because each repeats the order's items. */
  private List<EventView> views(
      UUID aggregateId,
      List<Event> all,
      @Nullable UUID paymentEventId,
      Function<Event, ObjectNode> data) {
    // Read after the events: otherwise one committed in between would appear as published.
    List<WaitingEvents.Event> unpublished = waiting.find(aggregateId.toString());
    List<WaitingEvents.Discarded> discarded = waiting.discarded(aggregateId);
    Map<UUID, ObjectNode> files =
        attachments.summariesOf(all.stream().map(Event::eventId).toList());
    return new AbstractList<>() {
      @Override
      public EventView get(int index) {
        Event event = all.get(index);
        ObjectNode payload = data.apply(event);
        Optional.ofNullable(files.get(event.eventId())).ifPresent(payload::setAll);
        return view(
            event instanceof OrderPaid ? paymentEventId : event.eventId(),
            event,
            payload,
            unpublished,
            discarded);
      }

      @Override
      public int size() {
        return all.size();
      }
    };
  }

  private static EventView view(
      @Nullable UUID eventId,
      Event event,
      JsonNode data,
      List<WaitingEvents.Event> unpublished,
      List<WaitingEvents.Discarded> discarded) {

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
        data);
  }
}
