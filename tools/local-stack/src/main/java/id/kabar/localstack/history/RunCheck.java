package id.kabar.localstack.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import id.kabar.localstack.history.Fact.Action;
import id.kabar.localstack.history.Fact.Disturbance;
import id.kabar.localstack.history.Fact.Operation;
import id.kabar.localstack.history.Fact.Order;
import id.kabar.localstack.history.Fact.OutboxEvent;
import id.kabar.localstack.history.Fact.Outcome;
import id.kabar.localstack.history.Fact.Run;
import id.kabar.localstack.history.Fact.Sample;
import id.kabar.localstack.history.Fact.TopicRecord;
import id.kabar.localstack.history.Verdict.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Judges what was noted during a run. What customers were told is compared with the database: what
 * was confirmed must be there, what was refused must have left nothing, and where nobody knows,
 * either is right. No record may hold its partition for long, all news must arrive after all was
 * healed, and no event is published twice while nobody is disturbed.
 */
record RunCheck(History history, HistoryCheck check) {

  /** K-4, and what sampling about once a second may add. Emails wait in a table, not in Kafka. */
  private static final Duration LONGEST_HOLD = Duration.ofSeconds(63);

  /** A cluster whose parts were just killed may take so long to be itself again. */
  private static final Duration AFTERMATH = Duration.ofSeconds(45);

  private static final Duration LONGEST_REST = Duration.ofMinutes(5);
  private static final Duration SAMPLING_GAP = Duration.ofSeconds(5);

  private static final Set<String> WHO_PUBLISHES = Set.of("outbox-relay", "postgres", "kafka");
  private static final Set<String> WHO_CONSUMES =
      Set.of("notification-service", "postgres", "kafka");

  /** Version 0.1 sends dead letters again by way of the events' topic, with this header. */
  private static final String SENT_AGAIN = "dead-letter-reference";

  /**
   * What a customer asks for.
   *
   * @param subject an id; of an order to be placed the amount, by which it is known until then
   */
  private record Wish(Action action, Object subject) {

    static Wish of(Operation call) {
      boolean known = call.action() != Action.PLACE;
      return new Wish(call.action(), known ? call.about() : call.amount());
    }
  }

  void judge() {
    List<Operation> calls = history.all(Operation.class);
    if (!calls.isEmpty()) { // else nobody wrote down who asked for what
      everythingConfirmedIsThere(calls);
      everythingThereWasAskedFor(
          calls.stream().filter(it -> it.outcome() != Outcome.FAIL).map(Wish::of).collect(toSet()));
    }
    Duration hold = longestHold();
    if (hold.compareTo(LONGEST_HOLD) > 0) {
      check.violated(
          Kind.HELD,
          History.TOPIC,
          "a record held its partition for %s s".formatted(hold.toSeconds()));
    }
    for (Run run : history.all(Run.class)) {
      if (run.settledAfter() == null || run.settledAfter().compareTo(LONGEST_REST) > 0) {
        check.violated(
            Kind.UNSETTLED,
            History.TOPIC,
            "news was on its way %s s after all was healed".formatted(LONGEST_REST.toSeconds()));
      }
      nothingIsRepeatedInPeace();
    }
  }

  private void everythingConfirmedIsThere(List<Operation> calls) {
    Set<Wish> seen = new HashSet<>();
    for (Operation call : calls) {
      if (call.outcome() == Outcome.OK && seen.add(Wish.of(call)) && !isThere(call)) {
        check.violated(
            Kind.LOST, call.about(), "its customer was told of success, and there is none");
      }
    }
  }

  private boolean isThere(Operation call) {
    List<Order> orders = history.all(Order.class, call.about());
    return switch (call.action()) {
      case PLACE -> !orders.isEmpty();
      case PAY -> orders.stream().anyMatch(Order::isPaid);
      case CANCEL -> orders.stream().anyMatch(Order::isCancelled);
      case APPEND -> !history.all(OutboxEvent.class, call.about()).isEmpty();
    };
  }

  /**
   * @param granted what was not refused each time
   */
  private void everythingThereWasAskedFor(Set<Wish> granted) {
    Set<Long> amounts = new HashSet<>();
    for (Order order : history.all(Order.class)) {
      if (!amounts.add(order.amount())) {
        check.violated(Kind.SEVERAL_EVENTS, order.id(), "one wish, and another order of it");
      }
      require(granted, new Wish(Action.PLACE, order.amount()), order.id());
      if (order.isPaid()) {
        require(granted, new Wish(Action.PAY, order.id()), order.id());
      }
      if (order.isCancelled()) {
        require(granted, new Wish(Action.CANCEL, order.id()), order.id());
      }
    }
    for (OutboxEvent event : history.all(OutboxEvent.class)) {
      if (!event.isOfOrder()) {
        require(granted, new Wish(Action.APPEND, event.id()), event.id());
      }
    }
  }

  private void require(Set<Wish> granted, Wish wish, String id) {
    if (!granted.contains(wish)) {
      check.violated(
          Kind.GHOST, id, "%s was refused, or nobody asked for it".formatted(wish.action()));
    }
  }

  /** What was done while the history was made, in numbers; empty where nobody wrote it down. */
  String inNumbers() {
    return history.all(Run.class).stream().map(this::inNumbers).collect(joining());
  }

  private String inNumbers(Run run) {
    List<Operation> calls = history.all(Operation.class);
    Duration settled = run.settledAfter();
    return String.format(
        Locale.ROOT,
        """
        seed %d: %,d faults; %,d calls, %,d of them refused, %,d of unknown outcome
        a record held its partition for %.1f s at most (%,d samples)
        at rest %s after healing
        """,
        run.seed(),
        history.all(Disturbance.class).size(),
        calls.size(),
        calls.stream().filter(it -> it.outcome() == Outcome.FAIL).count(),
        calls.stream().filter(it -> it.outcome() == Outcome.UNKNOWN).count(),
        longestHold().toMillis() / 1e3,
        history.all(Sample.class).size(),
        settled == null ? "never" : settled.toSeconds() + " s");
  }

  /** How long a record held its partition at most while consumers and their servers were well. */
  private Duration longestHold() {
    Predicate<Instant> excused = disturbed(WHO_CONSUMES);
    Duration longest = Duration.ZERO;
    for (List<Sample> samples :
        history.all(Sample.class).stream().collect(groupingBy(Sample::partition)).values()) {
      Sample first = samples.getFirst();
      Sample before = first;
      for (Sample sample : samples) {
        boolean sameRecordHeld =
            first.next() == sample.next()
                && before.end() > before.next()
                && Duration.between(before.at(), sample.at()).compareTo(SAMPLING_GAP) <= 0
                && !excused.test(sample.at());
        first = sameRecordHeld ? first : sample;
        Duration held = Duration.between(first.at(), sample.at());
        if (sample.end() > sample.next() && held.compareTo(longest) > 0) {
          longest = held;
        }
        before = sample;
      }
    }
    return longest;
  }

  private void nothingIsRepeatedInPeace() {
    Predicate<Instant> excused = disturbed(WHO_PUBLISHES);
    Set<String> seen = new HashSet<>();
    for (TopicRecord record : history.all(TopicRecord.class)) {
      String id = record.eventId();
      if (id != null
          && !record.isDeadLetter()
          && !record.headers().containsKey(SENT_AGAIN)
          && !seen.add(record.topic() + id)
          && !excused.test(record.timestamp())) {
        check.violated(
            Kind.REPEATED, id, record.address() + ": once more, and no relay was disturbed");
      }
    }
  }

  /** Whether any of these parties could not do its work at a moment, or was just back. */
  private Predicate<Instant> disturbed(Set<String> parties) {
    List<Disturbance> disturbances =
        history.all(Disturbance.class).stream()
            .filter(it -> !Collections.disjoint(it.parties(), parties))
            .toList();
    return moment ->
        disturbances.stream()
            .anyMatch(
                it -> !moment.isBefore(it.from()) && moment.isBefore(it.until().plus(AFTERMATH)));
  }
}
