package id.kabar.notification.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.NewEmail;
import id.kabar.notification.store.OrderPosition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Turns an event into the emails to enqueue: the customer's, and the shop's copy if configured. */
@Component
public class NewEmails {

  private final Duration ledgerRetention;
  private final Clock clock;

  NewEmails(NotificationSettings settings, Clock clock) {

    this.ledgerRetention = settings.ledger().retention();
    this.clock = clock;
  }

  /**
   * Reads a record.
   *
   * @throws UnreadableRecord if it holds no valid event
   */
  List<NewEmail> of(ConsumerRecord<byte[], byte @Nullable []> record) {
    OrderPaid paid =
        OrderPaid.read(StoredHeaders.text(record.headers(), StoredHeaders.TYPE), record.value());
    var event =
        new Envelope(
            paid.eventId(), paid.orderId(), OrderPaid.TYPE, Objects.requireNonNull(record.value()));
    return List.of(email(event, record.key(), record.headers(), Origin.of(record)));
  }

  /** Returns the emails of an event that was not read from Kafka. */
  public List<NewEmail> of(Envelope event, Headers headers, @Nullable Origin origin) {
    return List.of(email(event, key(event), typed(headers, StoredHeaders.TYPE, event), origin));
  }

  /** Returns an operator's resend, which has no copy and waits for no missing event. */
  public NewEmail resend(Envelope event) {
    var position = new OrderPosition(sequence(StoredEvent.of(event.data())), null, null);
    return new NewEmail(
        event,
        key(event),
        typed(new RecordHeaders(), StoredHeaders.TYPE, event),
        null,
        clock.instant(),
        position);
  }

  private NewEmail email(
      Envelope event, byte @Nullable [] key, Headers headers, @Nullable Origin origin) {
    StoredEvent fields = StoredEvent.of(event.data());
    Instant occurredAt = StoredEvent.parseTime(StoredHeaders.text(headers, "ce_time"));
    if (occurredAt == null) {
      occurredAt = origin == null ? clock.instant() : origin.at();
    }
    var position = new OrderPosition(sequence(fields), predecessor(event, fields), null);
    return new NewEmail(event, key, headers, origin, occurredAt, position);
  }

  private static int sequence(StoredEvent fields) {
    return Math.max(1, fields.json().path("sequence").intValue(1));
  }

  /**
   * An event older than the ledger's retention has been pruned, so there is no point in waiting.
   */
  private @Nullable UUID predecessor(Envelope event, StoredEvent fields) {
    Instant at = fields.time("previousEventAt");
    if (sequence(fields) == 1
        || (at != null && at.plus(ledgerRetention).isBefore(clock.instant()))) {
      return null;
    }
    return Objects.requireNonNullElse(fields.uuid("previousEventId"), event.orderId());
  }

  private static Headers typed(Headers headers, String name, Envelope event) {
    return new RecordHeaders(headers)
        .remove(StoredHeaders.TYPE)
        .add(name, event.type().getBytes(UTF_8));
  }

  private static byte[] key(Envelope event) {
    return event.orderId().toString().getBytes(UTF_8);
  }
}
