package id.kabar.localstack.history;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import id.kabar.localstack.history.Fact.DeadLetter;
import id.kabar.localstack.history.Fact.Delivery;
import id.kabar.localstack.history.Fact.Order;
import id.kabar.localstack.history.Fact.OutboxEvent;
import id.kabar.localstack.history.Fact.ProcessedEvent;
import id.kabar.localstack.history.Fact.Progress;
import id.kabar.localstack.history.Fact.TopicRecord;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A history in numbers. Each payment is exactly one of mailed, dead-lettered, pending and vanished.
 *
 * @param records in the event topic
 * @param repeats records whose event was in the topic already
 * @param sending claimed by a consumer that has not finished
 * @param repeatedCalls calls the provider answered from memory
 * @param unpublished events in the outbox that are not parked
 */
public record Figures(
    int orders,
    int payments,
    int mailed,
    int deadLettered,
    int pending,
    int vanished,
    int parked,
    int records,
    int repeats,
    int deadLetters,
    int sending,
    int repeatedCalls,
    int unpublished) {

  static Figures of(History history) {
    List<Order> orders = history.all(Order.class);
    List<OutboxEvent> events = history.all(OutboxEvent.class);
    List<TopicRecord> records = history.all(TopicRecord.class);
    List<TopicRecord> published =
        records.stream().filter(it -> it.topic().equals(History.TOPIC)).toList();
    Map<Fate, Long> fates =
        orders.stream()
            .filter(Order::isPaid)
            .flatMap(order -> history.all(OutboxEvent.class, order.id()).stream())
            .map(event -> Fate.of(event, history))
            .collect(groupingBy(identity(), counting()));
    return new Figures(
        orders.size(),
        count(orders, Order::isPaid),
        fates.getOrDefault(Fate.MAILED, 0L).intValue(),
        fates.getOrDefault(Fate.DEAD_LETTERED, 0L).intValue(),
        fates.getOrDefault(Fate.PENDING, 0L).intValue(),
        fates.getOrDefault(Fate.VANISHED, 0L).intValue(),
        count(events, it -> it.stage().is("parked")),
        published.size(),
        published.size() - (int) published.stream().map(TopicRecord::eventId).distinct().count(),
        count(records, TopicRecord::isDeadLetter),
        count(history.all(ProcessedEvent.class), it -> it.is("SENDING")),
        history.all(Delivery.class).stream().mapToInt(Delivery::repeated).sum(),
        count(events, it -> it.stage().is("pending")));
  }

  private static <T> int count(List<T> all, Predicate<T> which) {
    return (int) all.stream().filter(which).count();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        """
        %,d orders, %,d paid: %,d mailed, %,d dead-lettered, %,d pending (%,d parked), %,d vanished
        %,d records in the topic, %,d of them repeats; %,d dead letters; %,d unfinished; %,d repeated calls to the provider\
        """,
        orders,
        payments,
        mailed,
        deadLettered,
        pending,
        parked,
        vanished,
        records,
        repeats,
        deadLetters,
        sending,
        repeatedCalls);
  }

  /** What has become of the news of a payment; exactly one holds for each. */
  enum Fate {
    /** The provider has accepted the email. */
    MAILED,
    /** An operator has it before their eyes, or has discarded it. */
    DEAD_LETTERED,
    /** In the outbox, parked there, in the inbox, or in the topic before the consumers' offset. */
    PENDING,
    /** Nobody will ever tell the customer. */
    VANISHED;

    static Fate of(OutboxEvent event, History history) {
      String id = event.id();
      if (accepted(id, history) > 0) {
        return MAILED;
      }
      if (history.all(DeadLetter.class, id).stream()
          .anyMatch(letter -> letter.is("OPEN") || letter.is("DISCARDED"))) {
        return DEAD_LETTERED;
      }
      boolean claimsToBeSent = isProcessed(id, "SENT", history); // and the provider knows nothing
      boolean onItsWay =
          !event.stage().is("archived")
              || isToBeDone(id, history)
              || isAhead(id, History.DEAD_LETTER_TOPIC, history);
      return onItsWay && !claimsToBeSent ? PENDING : VANISHED;
    }

    /** How many emails the provider has delivered for the event, over all its lives. */
    static int accepted(String eventId, History history) {
      return history.all(Delivery.class, eventId).stream().mapToInt(Delivery::accepted).sum();
    }

    static boolean isProcessed(String eventId, String state, History history) {
      return history.all(ProcessedEvent.class, eventId).stream().anyMatch(it -> it.is(state));
    }

    /** Whether the event waits in the inbox, or the consumers have a record of it before them. */
    static boolean isToBeDone(String eventId, History history) {
      return isProcessed(eventId, "WAITING", history) || isAhead(eventId, History.TOPIC, history);
    }

    private static boolean isAhead(String eventId, String topic, History history) {
      return history.all(TopicRecord.class, eventId).stream()
          .filter(record -> record.topic().equals(topic))
          .anyMatch(
              record ->
                  history.all(Progress.class).stream()
                      .filter(
                          it -> it.topic().equals(topic) && it.partition() == record.partition())
                      .noneMatch(it -> it.next() > record.offset()));
    }
  }
}
