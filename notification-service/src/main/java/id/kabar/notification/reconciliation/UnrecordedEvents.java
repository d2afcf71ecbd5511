package id.kabar.notification.reconciliation;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.kafka.EventTopics;
import id.kabar.notification.kafka.NewEmails;
import id.kabar.notification.ledger.Checkpoint;
import id.kabar.notification.ledger.PossiblySentEmails;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Finds the events that a restored ledger may have lost. Kafka is their only record if
 * order-service's database has lost them too.
 */
@Component
class UnrecordedEvents {

  /** For late commits, and for the clocks of the databases and the relays. */
  private static final Duration MARGIN = Duration.ofHours(1);

  private final EventTopics topics;
  private final ReconciliationState state;
  private final NewEmails emails;
  private final PossiblySentEmails possiblySent;

  UnrecordedEvents(
      EventTopics topics,
      ReconciliationState state,
      NewEmails emails,
      PossiblySentEmails possiblySent) {
    this.topics = topics;
    this.state = state;
    this.emails = emails;
    this.possiblySent = possiblySent;
  }

  /** Must complete before claims are permitted again. Safe to repeat. */
  void collect(Checkpoint restored) {
    Instant received = state.allReceivedUntil();
    Instant intact = received.isBefore(restored.time()) ? received : restored.time();
    topics.read(
        intact.minus(MARGIN),
        records -> possiblySent.remember(records.stream().flatMap(this::emailsOf).toList()));
  }

  private Stream<NewEmail> emailsOf(ConsumerRecord<byte[], byte @Nullable []> record) {
    try {
      return emails.of(record).stream();
    } catch (UnreadableRecord causedNoEmail) {
      return Stream.of();
    }
  }
}
