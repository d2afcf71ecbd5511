package id.kabar.faulttesting.history;

import static java.util.Objects.requireNonNullElse;

import id.kabar.faulttesting.history.Fact.DiscardedEvent;
import id.kabar.faulttesting.history.Fact.ExtraEmail;
import id.kabar.faulttesting.history.Fact.LogStart;
import id.kabar.faulttesting.history.Fact.Order;
import id.kabar.faulttesting.history.Fact.OrderChange;
import id.kabar.faulttesting.history.Fact.OutboxEvent;
import id.kabar.faulttesting.history.Fact.RequestedEmail;
import id.kabar.faulttesting.history.Fact.SilentPayment;
import id.kabar.faulttesting.history.Fact.Stage;
import id.kabar.faulttesting.history.Fact.StoredEvent;
import id.kabar.faulttesting.history.Fact.TopicRecord;
import id.kabar.faulttesting.history.Verdict.Kind;
import id.kabar.faulttesting.history.Verdict.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks Kabar's guarantees by comparing the databases, the topics and the provider. Collect the
 * history while nothing is being published; otherwise a record may be newer than the rows. Work in
 * flight is pending, not a violation.
 */
public final class HistoryCheck {

  private final History history;
  private final List<Violation> violations = new ArrayList<>();

  private HistoryCheck(History history) {
    this.history = history;
  }

  public static Verdict judge(History history) {
    HistoryCheck check = new HistoryCheck(history);
    check.everyChangeHasOneEvent();
    check.everyEventHasItsChange();
    check.everyPublishedEventIsInItsTopic();
    check.everyRecordMatchesItsEvent();
    check.everyOrdersEventsAreInOrder();
    new EmailCheck(history, check).run();
    RunCheck run = new RunCheck(history, check);
    run.judge();
    return new Verdict(run.inNumbers(), Figures.of(history), List.copyOf(check.violations));
  }

  void violated(Kind kind, String subject, String sentence) {
    violations.add(new Violation(kind, subject, sentence, history.story(subject)));
  }

  private void everyChangeHasOneEvent() {
    for (Order order : payments()) {
      Set<String> ids = new HashSet<>();
      history.all(OutboxEvent.class, order.id()).stream()
          .filter(it -> it.type().equals(History.PAID))
          .forEach(it -> ids.add(it.id()));
      history.all(DiscardedEvent.class, order.id()).stream()
          .filter(it -> it.type().equals(History.PAID))
          .forEach(it -> ids.add(it.eventId()));
      if (history.has(SilentPayment.class, order.id())) {
        ids.forEach(id -> violated(Kind.GHOST, id, "the payment was recorded without an email"));
      } else if (ids.isEmpty()) {
        violated(Kind.LOST, order.id(), "the order is paid but has no event");
      } else if (ids.size() > 1) {
        violated(
            Kind.SEVERAL_EVENTS, order.id(), "one payment has %s events".formatted(ids.size()));
      }
    }
    for (OrderChange change : history.all(OrderChange.class)) {
      requireEvent(change.eventId(), "a refund or shipment");
    }
    for (StoredEvent stored : history.all(StoredEvent.class)) {
      requireEvent(stored.eventId(), stored.type());
    }
    for (RequestedEmail email : history.all(RequestedEmail.class)) {
      requireEvent(email.eventId(), "a requested email");
    }
  }

  private void requireEvent(String id, String change) {
    if (!history.has(OutboxEvent.class, id) && !history.has(DiscardedEvent.class, id)) {
      violated(Kind.LOST, id, change + " has no event");
    }
  }

  private void everyEventHasItsChange() {
    for (OutboxEvent event : history.all(OutboxEvent.class)) {
      List<Order> orders = history.all(Order.class, event.aggregateId());
      boolean committed =
          switch (event.type()) {
            case History.PAID -> orders.stream().anyMatch(Order::isPaid);
            case History.CANCELLED -> orders.stream().anyMatch(Order::isCancelled);
            default ->
                history.has(OrderChange.class, event.id())
                    || history.has(StoredEvent.class, event.id())
                    || history.has(RequestedEmail.class, event.id());
          };
      if (event.causesEmail() && !committed) {
        violated(Kind.GHOST, event.id(), event.type() + " does not match the state of its order");
      }
    }
  }

  private void everyPublishedEventIsInItsTopic() {
    for (OutboxEvent event : history.all(OutboxEvent.class)) {
      Stage stage = event.stage();
      if (!stage.is("archived") || wasDeletedByKafka(event)) {
        continue;
      }
      List<TopicRecord> records =
          history.all(TopicRecord.class, event.id()).stream()
              .filter(it -> isInTopicOf(event, it))
              .toList();
      if (records.isEmpty()) {
        violated(Kind.LOST, event.id(), "marked published but not in its topic");
      } else if (records.stream()
          .noneMatch(
              it ->
                  Objects.equals(it.partition(), stage.partition())
                      && Objects.equals(it.offset(), stage.offset()))) {
        violated(Kind.ALTERED, event.id(), "not at the partition and offset in the archive");
      }
    }
  }

  private void everyRecordMatchesItsEvent() {
    for (TopicRecord record : history.all(TopicRecord.class)) {
      if (needsNoOutboxEvent(record)) {
        continue;
      }
      String id = record.eventId();
      List<OutboxEvent> known = id == null ? List.of() : history.all(OutboxEvent.class, id);
      if (id == null || known.isEmpty()) {
        violated(
            Kind.GHOST, subject(record), record.address() + ": no matching event in the outbox");
        continue;
      }
      OutboxEvent event = known.getFirst();
      if (!event.aggregateId().equals(record.key())) {
        violated(Kind.MISROUTED, id, record.address() + ": the key is not the order id");
      }
      if (!record.isDeadLetter() && !isInTopicOf(event, record)) {
        violated(Kind.MISROUTED, id, record.address() + ": not the topic of " + event.type());
      }
      if (!history.isErased(event.aggregateId(), id)
          && known.stream()
              .map(OutboxEvent::payload)
              .anyMatch(payload -> payload != null && !payload.equals(record.value()))) {
        violated(Kind.ALTERED, id, record.address() + ": the value differs from the payload");
      }
    }
  }

  private void everyOrdersEventsAreInOrder() {
    Set<String> seen = new HashSet<>();
    Map<String, TopicRecord> latest = new HashMap<>();
    for (TopicRecord record : history.all(TopicRecord.class)) {
      String id = record.eventId();
      String key = record.key();
      if (!History.ROUTES.containsValue(record.topic())
          || id == null
          || key == null
          || history.all(OutboxEvent.class, id).stream().anyMatch(this::wasDeletedByKafka)
          || !seen.add(id)) {
        continue;
      }
      TopicRecord before = latest.put(record.topic() + " " + key, record);
      if (before == null) {
        continue;
      }
      if (before.partition() != record.partition()) {
        violated(Kind.OUT_OF_ORDER, key, "its events are in several partitions");
      } else if (position(before) > position(record)) {
        violated(Kind.OUT_OF_ORDER, key, before.address() + " precedes an earlier event");
      }
    }
  }

  /** Such an event is checked by its email alone. */
  private boolean wasDeletedByKafka(OutboxEvent event) {
    Long offset = event.stage().offset();
    return offset != null
        && history.all(LogStart.class).stream()
            .filter(it -> it.topic().equals(History.ROUTES.get(event.type())))
            .anyMatch(
                it ->
                    Objects.equals(it.partition(), event.stage().partition())
                        && offset < it.offset());
  }

  private boolean needsNoOutboxEvent(TopicRecord record) {
    return Stream.of(record.eventId(), record.headers().get("dead-letter-event-id"))
        .filter(Objects::nonNull)
        .anyMatch(
            id ->
                history.has(DiscardedEvent.class, id)
                    || (record.isDeadLetter() && history.has(ExtraEmail.class, id)));
  }

  /** A custom event type may be routed to any topic. */
  private static boolean isInTopicOf(OutboxEvent event, TopicRecord record) {
    return History.ROUTES.getOrDefault(event.type(), record.topic()).equals(record.topic());
  }

  private long position(TopicRecord record) {
    return history.all(OutboxEvent.class, subject(record)).stream()
        .mapToLong(OutboxEvent::position)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private List<Order> payments() {
    return history.all(Order.class).stream().filter(Order::isPaid).toList();
  }

  private static String subject(TopicRecord record) {
    return requireNonNullElse(record.eventId(), record.address());
  }
}
