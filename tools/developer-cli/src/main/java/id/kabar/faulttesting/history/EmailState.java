package id.kabar.faulttesting.history;

import id.kabar.faulttesting.history.Fact.DeadLetter;
import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Fact.DiscardedEvent;
import id.kabar.faulttesting.history.Fact.ExtraEmail;
import id.kabar.faulttesting.history.Fact.OutboxEvent;
import id.kabar.faulttesting.history.Fact.ProcessedEvent;
import id.kabar.faulttesting.history.Fact.Progress;
import id.kabar.faulttesting.history.Fact.TopicRecord;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The state of an expected email, according to all facts about it. */
enum EmailState {
  /** The provider accepted it. */
  MAILED,
  /** It has an open dead letter. */
  DEAD_LETTERED,
  /** An operator discarded it, or its customer was erased. */
  WITHHELD,
  /** It is in the outbox, unread in Kafka, or in the inbox. */
  PENDING,
  /** Nothing accounts for it. */
  VANISHED;

  /** Returns the ids of all emails that the history calls for. */
  static Set<String> expectedEmails(History history) {
    Set<String> ids = new LinkedHashSet<>();
    history.all(OutboxEvent.class).stream()
        .filter(OutboxEvent::causesEmail)
        .forEach(it -> ids.add(it.id()));
    history.all(DiscardedEvent.class).stream()
        .filter(it -> History.ROUTES.containsKey(it.type()))
        .forEach(it -> ids.add(it.eventId()));
    history.all(ExtraEmail.class).forEach(it -> ids.add(it.eventId()));
    return ids;
  }

  static EmailState of(String id, History history) {
    if (accepted(id, history) > 0) {
      return MAILED;
    }
    List<DeadLetter> deadLetters = history.all(DeadLetter.class, id);
    if (deadLetters.stream().anyMatch(it -> it.is("OPEN"))) {
      return DEAD_LETTERED;
    }
    if (deadLetters.stream().anyMatch(it -> it.is("DISCARDED"))
        || history.has(DiscardedEvent.class, id)
        || isMarked(id, "ERASED", history)) {
      return WITHHELD;
    }
    boolean pending =
        history.all(OutboxEvent.class, id).stream().anyMatch(it -> !it.stage().is("archived"))
            || isQueued(id, history)
            || isUnread(id, History.DEAD_LETTER_TOPIC, history);
    return pending && !isMarked(id, "SENT", history) ? PENDING : VANISHED;
  }

  /** Returns how often the provider accepted the email, across its restarts. */
  static int accepted(String id, History history) {
    return history.all(Delivery.class, id).stream().mapToInt(Delivery::accepted).sum();
  }

  static boolean isMarked(String id, String state, History history) {
    return history.all(ProcessedEvent.class, id).stream().anyMatch(it -> it.is(state));
  }

  /** Returns whether the email is in the inbox or its event is still to be consumed. */
  static boolean isQueued(String id, History history) {
    return isMarked(id, "WAITING", history)
        || isUnread(id, History.TOPIC, history)
        || isUnread(id, History.EVENTS_TOPIC, history);
  }

  private static boolean isUnread(String id, String topic, History history) {
    return history.all(TopicRecord.class, id).stream()
        .filter(record -> record.topic().equals(topic))
        .anyMatch(
            record ->
                history.all(Progress.class).stream()
                    .filter(it -> it.topic().equals(topic) && it.partition() == record.partition())
                    .noneMatch(it -> it.next() > record.offset()));
  }
}
