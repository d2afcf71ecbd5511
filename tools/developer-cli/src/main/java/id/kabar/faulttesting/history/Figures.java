package id.kabar.faulttesting.history;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import id.kabar.faulttesting.history.Fact.AwaitedReplay;
import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Fact.Order;
import id.kabar.faulttesting.history.Fact.OutboxEvent;
import id.kabar.faulttesting.history.Fact.ProcessedEvent;
import id.kabar.faulttesting.history.Fact.TopicRecord;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The counts of a history. Each email has exactly one {@link EmailState}.
 *
 * @param emails expected for payments, refunds, shipments, cancellations, requests, resends and
 *     shop copies
 * @param withheld discarded by an operator, or addressed to an erased customer
 * @param records in the event topics
 * @param duplicates records that were published more than once
 * @param sending claimed by a consumer that has not finished
 * @param repeatedCalls duplicate requests that the provider recognized
 * @param unpublished events in the outbox that are not parked
 * @param queued emails in the inbox or unread in Kafka, even if the provider has accepted them
 * @param awaitingReplay accepted emails that Kabar will queue again automatically
 */
public record Figures(
    int orders,
    int payments,
    int emails,
    int mailed,
    int deadLettered,
    int withheld,
    int pending,
    int vanished,
    int parked,
    int records,
    int duplicates,
    int deadLetters,
    int sending,
    int repeatedCalls,
    int unpublished,
    int queued,
    int awaitingReplay) {

  static Figures of(History history) {
    List<Order> orders = history.all(Order.class);
    List<OutboxEvent> events = history.all(OutboxEvent.class);
    List<TopicRecord> records = history.all(TopicRecord.class);
    List<TopicRecord> published =
        records.stream()
            .filter(
                it -> it.topic().equals(History.TOPIC) || it.topic().equals(History.EVENTS_TOPIC))
            .toList();
    List<String> emails = List.copyOf(EmailState.expectedEmails(history));
    Map<EmailState, Long> states =
        emails.stream()
            .map(id -> EmailState.of(id, history))
            .collect(groupingBy(identity(), counting()));
    return new Figures(
        orders.size(),
        count(orders, Order::isPaid),
        emails.size(),
        states.getOrDefault(EmailState.MAILED, 0L).intValue(),
        states.getOrDefault(EmailState.DEAD_LETTERED, 0L).intValue(),
        states.getOrDefault(EmailState.WITHHELD, 0L).intValue(),
        states.getOrDefault(EmailState.PENDING, 0L).intValue(),
        states.getOrDefault(EmailState.VANISHED, 0L).intValue(),
        count(events, it -> it.stage().is("parked")),
        published.size(),
        published.size() - (int) published.stream().map(TopicRecord::eventId).distinct().count(),
        count(records, TopicRecord::isDeadLetter),
        count(history.all(ProcessedEvent.class), it -> it.is("SENDING")),
        history.all(Delivery.class).stream().mapToInt(Delivery::repeated).sum(),
        count(events, it -> it.stage().is("pending")),
        count(emails, id -> EmailState.isQueued(id, history)),
        history.all(AwaitedReplay.class).size());
  }

  private static <T> int count(List<T> all, Predicate<T> which) {
    return (int) all.stream().filter(which).count();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        """
        %,d orders, %,d paid
        %,d emails: %,d sent, %,d dead-lettered, %,d discarded or erased, %,d pending (%,d parked), %,d missing
        %,d records in Kafka (%,d duplicates); %,d dead letters; %,d in flight; %,d duplicate requests to the provider\
        """,
        orders,
        payments,
        emails,
        mailed,
        deadLettered,
        withheld,
        pending,
        parked,
        vanished,
        records,
        duplicates,
        deadLetters,
        sending,
        repeatedCalls);
  }
}
