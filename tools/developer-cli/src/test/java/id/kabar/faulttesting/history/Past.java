package id.kabar.faulttesting.history;

import id.kabar.faulttesting.history.Fact.Action;
import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Fact.Disturbance;
import id.kabar.faulttesting.history.Fact.Operation;
import id.kabar.faulttesting.history.Fact.Order;
import id.kabar.faulttesting.history.Fact.OutboxEvent;
import id.kabar.faulttesting.history.Fact.Outcome;
import id.kabar.faulttesting.history.Fact.ProcessedEvent;
import id.kabar.faulttesting.history.Fact.Progress;
import id.kabar.faulttesting.history.Fact.Run;
import id.kabar.faulttesting.history.Fact.Sample;
import id.kabar.faulttesting.history.Fact.Stage;
import id.kabar.faulttesting.history.Fact.TopicRecord;
import id.kabar.faulttesting.history.Verdict.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A history made up by a test: orders that went well, then whatever the test changes about them.
 * The event of order {@code a} is {@code event-a}.
 */
final class Past {

  static final Instant NOON = Instant.parse("2026-11-30T12:00:00Z");
  static final Stage PENDING = new Stage("pending", 0, null, null, null, null);

  final List<Fact> facts = new ArrayList<>();
  private int orders;
  private int events;

  /** A past in which these orders were paid, published and mailed. */
  static Past of(String... orders) {
    Past past = new Past();
    for (String order : orders) {
      past.ordered(order, "PAID");
      past.published(order, "event-" + order);
      past.mailed("event-" + order);
    }
    return past;
  }

  void ordered(String order, String status) {
    facts.add(new Order(order, status, orders++, NOON, NOON.plusMillis(10)));
  }

  void append(String order, String type, String event, Stage stage) {
    facts.add(
        new OutboxEvent(event, events++, order, type, payload(event), NOON.plusMillis(10), stage));
  }

  void published(String order, String event) {
    TopicRecord record = publish(History.TOPIC, order, event, Map.of());
    append(order, "OrderPaid", event, at(record));
  }

  static Stage at(TopicRecord record) {
    return new Stage("archived", null, null, NOON, record.partition(), record.offset());
  }

  /** One more record, read by the consumers. */
  TopicRecord publish(String topic, String order, String event, Map<String, String> headers) {
    return publishAt(0, topic, order, event, headers);
  }

  TopicRecord publishAt(
      int second, String topic, String order, String event, Map<String, String> headers) {
    long offset =
        facts.stream().filter(it -> it instanceof TopicRecord r && r.topic().equals(topic)).count();
    Map<String, String> all = new HashMap<>(headers);
    all.put("ce_id", event);
    TopicRecord record =
        new TopicRecord(
            topic, 0, offset, NOON.plusSeconds(second).plusMillis(20), order, all, payload(event));
    facts.add(record);
    consumersAreAt(topic, offset + 1);
    return record;
  }

  void consumersAreAt(String topic, long offset) {
    facts.removeIf(it -> it instanceof Progress progress && progress.topic().equals(topic));
    facts.add(new Progress(topic, 0, offset));
  }

  void mailed(String event) {
    facts.add(new ProcessedEvent(event, "SENT", NOON.plusMillis(60)));
    facts.add(delivery(event, 1));
  }

  /** Without duplicate requests or files. */
  static Delivery delivery(String key, int accepted) {
    return new Delivery(key, accepted, 0, Delivery.hashOf("customer@example.com"), List.of());
  }

  void remove(Class<? extends Fact> kind, String id) {
    facts.removeIf(fact -> kind.isInstance(fact) && fact.ids().contains(id));
  }

  void neverMailed(String event) {
    remove(ProcessedEvent.class, event);
    remove(Delivery.class, event);
  }

  <T extends Fact> void change(Class<T> kind, UnaryOperator<T> change) {
    facts.replaceAll(fact -> kind.isInstance(fact) ? change.apply(kind.cast(fact)) : fact);
  }

  // What was recorded while a chaos run went on

  void run(@Nullable Duration drainedAfter) {
    facts.addFirst(new Run(42, NOON, NOON, drainedAfter));
  }

  /** A call that was made once for each outcome. */
  void responded(Action action, @Nullable String order, long amount, Outcome... outcomes) {
    for (Outcome outcome : outcomes) {
      facts.add(
          new Operation(
              "customer-1",
              action,
              action + "-" + amount,
              order,
              amount,
              NOON,
              NOON.plusMillis(5),
              outcome,
              "by the test"));
    }
  }

  /** A row of the shop's outbox, whose transaction had this outcome. */
  void reported(Action action, String key, long amount, Outcome outcome) {
    facts.add(new Fact.Report(action, key, amount, NOON, outcome));
  }

  /** An event of an aggregate that has several, written with this outcome. */
  void probe(String event, long position, Outcome outcome) {
    TopicRecord record = publish(History.PROBE_TOPIC, "probe-1", event, Map.of());
    facts.add(
        new OutboxEvent(
            event, position, "probe-1", History.PROBE, payload(event), NOON, at(record)));
    responded(Action.APPEND, event, 0, outcome);
  }

  /** From one second to another the consumers go on from {@code next} of {@code end} records. */
  void samples(int from, int until, long next, long end) {
    for (int second = from; second <= until; second++) {
      facts.add(new Sample(NOON.plusSeconds(second), 0, next, end));
    }
  }

  void disturbed(String party, int from, int until) {
    facts.add(
        new Disturbance(
            "SIGSTOP " + party, Set.of(party), NOON.plusSeconds(from), NOON.plusSeconds(until)));
  }

  Verdict judge() {
    return HistoryCheck.judge(new History(facts));
  }

  List<Kind> kinds() {
    return judge().violations().stream().map(Verdict.Violation::kind).toList();
  }

  static String payload(String event) {
    return "{\"eventId\":\"%s\"}".formatted(event);
  }
}
