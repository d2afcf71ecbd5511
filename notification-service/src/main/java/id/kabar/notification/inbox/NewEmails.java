package id.kabar.notification.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.KnownKinds;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.OrderPosition;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.OversizedRecords;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.ErasedPayload;
import id.kabar.notification.orderservice.Listing;
import id.kabar.notification.settings.NotificationSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns an event into the emails to enqueue: the customer's, and the shop's copies. */
@Component
public class NewEmails {

  private record Arrival(
      Envelope event, StoredEvent fields, ConsumerRecord<byte[], byte @Nullable []> record) {}

  private final KnownKinds kinds;
  private final CorrectedOrders orders;
  private final Duration ledgerRetention;
  private final Clock clock;

  NewEmails(KnownKinds kinds, CorrectedOrders orders, NotificationSettings settings, Clock clock) {
    this.kinds = kinds;
    this.orders = orders;
    this.ledgerRetention = settings.ledger().retention();
    this.clock = clock;
  }

  /**
   * Reads records, with one query of the erased orders.
   *
   * @param unreadable receives each record that holds no valid event
   */
  public List<NewEmail> of(
      List<ConsumerRecord<byte[], byte @Nullable []>> records,
      BiConsumer<ConsumerRecord<byte[], byte @Nullable []>, UnreadableRecord> unreadable) {
    List<Arrival> arrivals = new ArrayList<>();
    for (var record : records) {
      try {
        String type = StoredHeaders.text(record.headers(), StoredHeaders.TYPE);
        Envelope event = kinds.read(type, record.value());
        StoredEvent fields = StoredEvent.of(event.data());
        if (fields.json() instanceof ObjectNode json) {
          json.removeIf(JsonNode::isContainer); // a poll's trees would take 30 times its bytes
        }
        arrivals.add(new Arrival(event, fields, record));
      } catch (UnreadableRecord e) {
        unreadable.accept(record, e);
      }
    }
    Listing listing = lookUp(arrivals.stream().flatMap(it -> idsOf(it.event(), it.fields())));
    List<NewEmail> emails = new ArrayList<>();
    for (Arrival it : arrivals) {
      var record = it.record();
      try {
        Envelope event = afterErasures(it.event(), it.fields(), listing);
        emails.addAll(
            withCopies(
                email(
                    event,
                    it.fields(),
                    OversizedRecords.key(record.key()),
                    record.headers(),
                    Origin.of(record))));
      } catch (UnreadableRecord e) {
        unreadable.accept(record, e);
      }
    }
    return emails;
  }

  /**
   * Returns the emails of an event that was not read from Kafka. Call it outside a transaction,
   * because it may record an erasure.
   */
  public List<NewEmail> of(Envelope event, Headers headers, @Nullable Origin origin) {
    StoredEvent fields = StoredEvent.of(event.data());
    Envelope stored = afterErasures(event, fields, lookUp(idsOf(event, fields)));
    return withCopies(
        email(stored, fields, key(event), typed(headers, StoredHeaders.TYPE, event), origin));
  }

  /** Returns an operator's resend, which has no copy and waits for no missing event. */
  public NewEmail resend(Envelope event) {
    var position = new OrderPosition(StoredEvent.of(event.data()).sequence(), null, null);
    return new NewEmail(
        orders.isErased(event.orderId(), event.eventId(), event.data()) ? erased(event) : event,
        key(event),
        typed(new RecordHeaders(), StoredHeaders.TYPE, event),
        null,
        clock.instant(),
        position);
  }

  private Listing lookUp(Stream<@Nullable UUID> ids) {
    orders.refreshIfStale();
    return orders.lookUp(ids);
  }

  private static Stream<@Nullable UUID> idsOf(Envelope event, StoredEvent fields) {
    return Stream.of(
        event.orderId(), event.eventId(), fields.uuid("emailId"), fields.uuid("previousEventId"));
  }

  /**
   * An erased order that is lost in a restore and reported again has a new id. An email to another
   * recipient may have been erased without its order.
   */
  private Envelope afterErasures(Envelope event, StoredEvent fields, Listing listing) {
    if ((listing.isErased(event.eventId()) && !fields.hasOtherRecipient())
        || listing.isErased(fields.uuid("previousEventId"))) {
      orders.addErased(List.of(event.orderId()));
    }
    return listing.isErased(event.orderId(), event.eventId(), fields.uuid("emailId"))
        ? erased(event)
        : event;
  }

  private static Envelope erased(Envelope event) {
    return new Envelope(
        event.eventId(), event.orderId(), event.type(), ErasedPayload.of(event.data()));
  }

  private NewEmail email(
      Envelope event,
      StoredEvent fields,
      byte @Nullable [] key,
      Headers headers,
      @Nullable Origin origin) {
    Instant occurredAt = StoredEvent.parseTime(StoredHeaders.text(headers, "ce_time"));
    if (occurredAt == null) {
      occurredAt = origin == null ? clock.instant() : origin.at();
    }
    var position = new OrderPosition(fields.sequence(), predecessor(event, fields), null);
    return new NewEmail(
        event, key, headers, origin, occurredAt, fields.reportedAt(event.type()), position);
  }

  /**
   * An event older than the ledger's retention has been pruned, so there is no point in waiting.
   */
  private @Nullable UUID predecessor(Envelope event, StoredEvent fields) {
    Instant at = fields.time("previousEventAt");
    if (fields.sequence() == 1
        || (at != null && at.plus(ledgerRetention).isBefore(clock.instant()))) {
      return null;
    }
    return Objects.requireNonNullElse(fields.uuid("previousEventId"), event.orderId());
  }

  private List<NewEmail> withCopies(NewEmail original) {
    Stream<NewEmail> copies =
        kinds.shopCopies(original.envelope()).stream().map(copy -> copyOf(original, copy));
    return Stream.concat(Stream.of(original), copies).toList();
  }

  private static NewEmail copyOf(NewEmail original, Envelope copy) {
    var position =
        new OrderPosition(original.position().sequence(), null, original.envelope().eventId());
    Headers headers = typed(original.headers(), StoredHeaders.COPY_TYPE, copy);
    return new NewEmail(
        copy,
        original.recordKey(),
        headers,
        original.origin(),
        original.occurredAt(),
        original.reportedAt(),
        position);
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
