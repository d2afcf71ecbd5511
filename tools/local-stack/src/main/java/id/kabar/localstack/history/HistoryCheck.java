package id.kabar.localstack.history;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toSet;

import id.kabar.localstack.history.Fact.DeadLetter;
import id.kabar.localstack.history.Fact.Delivery;
import id.kabar.localstack.history.Fact.Order;
import id.kabar.localstack.history.Fact.OutboxEvent;
import id.kabar.localstack.history.Fact.ProcessedEvent;
import id.kabar.localstack.history.Fact.Stage;
import id.kabar.localstack.history.Fact.TopicRecord;
import id.kabar.localstack.history.Figures.Fate;
import id.kabar.localstack.history.Verdict.Kind;
import id.kabar.localstack.history.Verdict.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges a history by Kabar's promises: each party's account is compared with the others'. Collect
 * the history while nothing is being published, else a record may be younger than the rows it is
 * compared with; what is merely on its way is counted as pending and is no violation.
 */
public final class HistoryCheck {

  private final History history;
  private final List<Violation> violations = new ArrayList<>();

  private HistoryCheck(History history) {
    this.history = history;
  }

  public static Verdict judge(History history) {
    HistoryCheck check = new HistoryCheck(history);
    check.everyPaymentHasOneEvent();
    check.everyEventHasItsPayment();
    check.everySettledEventIsInItsTopic();
    check.everyRecordIsTrueToItsEvent();
    check.everyOrdersEventsAreInOrder();
    check.everyPaymentIsMailedOrAccountedFor();
    check.everyEmailIsTheOnlyOneOfItsPayment();
    check.everyClaimWillBeFinished();
    check.everyDeadLetterHasACause();
    check.everyReplayHasAnEnd();
    RunCheck run = new RunCheck(history, check);
    run.judge();
    return new Verdict(run.inNumbers(), Figures.of(history), List.copyOf(check.violations));
  }

  void violated(Kind kind, String subject, String sentence) {
    violations.add(new Violation(kind, subject, sentence, history.story(subject)));
  }

  private void everyPaymentHasOneEvent() {
    for (Order order : payments()) {
      long ids =
          history.all(OutboxEvent.class, order.id()).stream()
              .map(OutboxEvent::id)
              .distinct()
              .count();
      if (ids == 0) {
        violated(Kind.LOST, order.id(), "paid, and its event was never written");
      } else if (ids > 1) {
        violated(Kind.SEVERAL_EVENTS, order.id(), "one payment, %s events".formatted(ids));
      }
    }
  }

  private void everyEventHasItsPayment() {
    for (OutboxEvent event : history.all(OutboxEvent.class)) {
      if (event.isOfOrder()
          && history.all(Order.class, event.aggregateId()).stream().noneMatch(Order::isPaid)) {
        violated(Kind.GHOST, event.id(), "an event of an order that is not paid");
      }
    }
  }

  private void everySettledEventIsInItsTopic() {
    for (OutboxEvent event : history.all(OutboxEvent.class)) {
      Stage stage = event.stage();
      if (!stage.is("archived")) {
        continue;
      }
      List<TopicRecord> records =
          history.all(TopicRecord.class, event.id()).stream()
              .filter(it -> it.topic().equals(History.ROUTES.get(event.type())))
              .toList();
      if (records.isEmpty()) {
        violated(Kind.LOST, event.id(), "settled as published, and not in its topic");
      } else if (records.stream()
          .noneMatch(
              it ->
                  Objects.equals(it.partition(), stage.partition())
                      && Objects.equals(it.offset(), stage.offset()))) {
        violated(Kind.ALTERED, event.id(), "the archive names an address where it is not");
      }
    }
  }

  private void everyRecordIsTrueToItsEvent() {
    for (TopicRecord record : history.all(TopicRecord.class)) {
      String id = record.eventId();
      List<OutboxEvent> known = id == null ? List.of() : history.all(OutboxEvent.class, id);
      if (id == null || known.isEmpty()) {
        violated(
            Kind.GHOST, subject(record), record.address() + ": no event of a committed payment");
        continue;
      }
      OutboxEvent event = known.getFirst();
      if (!event.aggregateId().equals(record.key())) {
        violated(Kind.MISROUTED, id, record.address() + ": its key is not its order");
      }
      if (!record.isDeadLetter() && !record.topic().equals(History.ROUTES.get(event.type()))) {
        violated(Kind.MISROUTED, id, record.address() + ": not the topic of " + event.type());
      }
      if (known.stream()
          .map(OutboxEvent::payload)
          .anyMatch(payload -> payload != null && !payload.equals(record.value()))) {
        violated(Kind.ALTERED, id, record.address() + ": its value is not the payload");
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
          || !seen.add(id)) {
        continue;
      }
      TopicRecord before = latest.put(key, record);
      if (before == null) {
        continue;
      }
      if (before.partition() != record.partition()) {
        violated(Kind.OUT_OF_ORDER, key, "its events are in several partitions");
      } else if (position(before) > position(record)) {
        violated(Kind.OUT_OF_ORDER, key, before.address() + " overtook an earlier event");
      }
    }
  }

  private void everyPaymentIsMailedOrAccountedFor() {
    for (Order order : payments()) {
      for (OutboxEvent event : history.all(OutboxEvent.class, order.id())) {
        if (Fate.of(event, history) == Fate.VANISHED) {
          violated(
              Kind.VANISHED,
              event.id(),
              Fate.isProcessed(event.id(), "SENT", history)
                  ? "SENT by its own account, and the provider accepted nothing"
                  : "neither mailed nor to be mailed, and no dead letter tells of it");
        }
      }
    }
  }

  private void everyEmailIsTheOnlyOneOfItsPayment() {
    for (String key : history.all(Delivery.class).stream().map(Delivery::key).collect(toSet())) {
      int accepted = Fate.accepted(key, history);
      if (accepted > 1) {
        violated(Kind.MAILED_TWICE, key, "the provider accepted %s emails".formatted(accepted));
      }
      if (accepted > 0 && history.all(OutboxEvent.class, key).isEmpty()) {
        violated(Kind.GHOST, key, "an email for no event of a committed payment");
      }
    }
  }

  private void everyClaimWillBeFinished() {
    for (ProcessedEvent event : history.all(ProcessedEvent.class)) {
      if (event.is("SENDING") && !Fate.isToBeDone(event.eventId(), history)) {
        violated(
            Kind.UNFINISHED, event.eventId(), "SENDING, and it neither waits nor is to be read");
      }
    }
  }

  private void everyDeadLetterHasACause() {
    for (DeadLetter letter : history.all(DeadLetter.class)) {
      if (isBlank(letter.cause())) {
        violated(
            Kind.NO_CAUSE,
            requireNonNullElse(letter.eventId(), "no event id"),
            "a row of dead_letter without a cause");
      }
    }
    for (TopicRecord record : history.all(TopicRecord.class)) {
      if (record.isDeadLetter() && isBlank(record.headers().get(History.CAUSE))) {
        violated(Kind.NO_CAUSE, subject(record), record.address() + ": no header with its cause");
      }
    }
  }

  /** Of those at rest: what is to be read still may come to its end. */
  private void everyReplayHasAnEnd() {
    for (DeadLetter letter : history.all(DeadLetter.class)) {
      String id = letter.eventId();
      if (letter.is("REPLAYED")
          && id != null
          && !Fate.isProcessed(id, "SENT", history)
          && Fate.accepted(id, history) > 0
          && !Fate.isToBeDone(id, history)) {
        violated(Kind.REPLAY_WITHOUT_END, id, "REPLAYED, and it neither waits nor is to be read");
      }
    }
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

  private static boolean isBlank(@Nullable String text) {
    return text == null || text.isBlank();
  }
}
