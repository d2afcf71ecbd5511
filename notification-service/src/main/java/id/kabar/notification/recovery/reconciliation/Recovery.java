package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.inbox.NewEmails;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.restore.PossiblySentEmails;
import id.kabar.notification.settings.ReconciliationSettings;
import id.kabar.notification.store.PayloadPages;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Fetches missing events from order-service, and queues or dead-letters their emails. */
@Component
class Recovery {

  private static final Logger log = LoggerFactory.getLogger(Recovery.class);
  private static final int BATCH = 100;
  private static final int CONCURRENT_REQUESTS = 4;

  /**
   * The response for one missing event.
   *
   * @param record null if the request failed, or order-service no longer has the event
   */
  private record Fetched(
      ExpectedEvent event, @Nullable FeedRecord record, @Nullable OrderServiceException failure) {}

  private final ExpectedEvents expected;
  private final FeedClient feed;
  private final NewEmails newEmails;
  private final Inbox inbox;
  private final PossiblySentEmails possiblySent;
  private final TransactionTemplate transaction;
  private final Duration maxAge;
  private final Counter recovered;

  /** Where the next batch starts, so that events that keep failing do not block later ones. */
  private @Nullable ExpectedEvent after;

  Recovery(
      ExpectedEvents expected,
      FeedClient feed,
      NewEmails newEmails,
      Inbox inbox,
      PossiblySentEmails possiblySent,
      TransactionTemplate transaction,
      ReconciliationSettings settings,
      MeterRegistry meters) {
    this.expected = expected;
    this.feed = feed;
    this.newEmails = newEmails;
    this.inbox = inbox;
    this.possiblySent = possiblySent;
    this.transaction = transaction;
    this.maxAge = settings.maxAge();
    this.recovered =
        Counter.builder("notification.reconciliation.recovered")
            .description("Missing events that were queued or dead-lettered")
            .register(meters);
  }

  /**
   * Recovers the next batch of missing events, and returns whether there may be more.
   *
   * @throws OrderServiceException if some could not be fetched and none was recovered
   */
  boolean recoverBatch(Instant now) {
    List<ExpectedEvent> missing = expected.withStatus(EventStatus.MISSING, after, BATCH);
    List<Fetched> batch = fetchUntilFull(missing);
    boolean full = batch.size() == BATCH || batch.size() < missing.size();
    boolean skipping = after != null || batch.stream().anyMatch(each -> each.failure() != null);
    after = skipping && full ? batch.getLast().event() : null;
    if (batch.isEmpty()) {
      return skipping;
    }
    Map<UUID, List<NewEmail>> emails = emailsByEvent(batch);
    List<Fetched> stored = transaction.execute(_ -> store(batch, emails, now));
    recovered.increment(stored.size());
    stored.forEach(
        each ->
            log.warn(
                "Recovered missing event {} ({}) of order or standalone email {}",
                each.event().eventId(),
                each.event().type(),
                each.event().orderId()));
    for (Fetched each : batch) {
      if (each.failure() != null && stored.isEmpty()) {
        throw each.failure();
      }
    }
    return !stored.isEmpty();
  }

  /** Ends after the event that fills a page, because each may have half a megabyte. */
  private List<Fetched> fetchUntilFull(List<ExpectedEvent> missing) {
    var size = new AtomicLong();
    return missing.stream()
        .takeWhile(_ -> size.get() < PayloadPages.FULL_BYTES)
        .gather(Gatherers.mapConcurrent(CONCURRENT_REQUESTS, this::fetch))
        .peek(each -> size.addAndGet(each.record() == null ? 0 : each.record().value().length()))
        .toList();
  }

  private Fetched fetch(ExpectedEvent event) {
    try {
      return new Fetched(event, feed.record(event.eventId()).orElse(null), null);
    } catch (OrderServiceException e) {
      if (e.status() != 500) { // only an internal error can be specific to this event
        throw e;
      }
      return new Fetched(event, null, e);
    }
  }

  private Map<UUID, List<NewEmail>> emailsByEvent(List<Fetched> batch) {
    Map<UUID, List<NewEmail>> emails = new HashMap<>();
    for (Fetched each : batch) {
      FeedRecord record = each.record();
      if (record != null) {
        emails.put(
            each.event().eventId(),
            newEmails.of(envelope(each.event(), record), record.kafkaHeaders(), null));
      }
    }
    return emails;
  }

  /** The feed does not name the kind of a requested email; its record does. */
  private static Envelope envelope(ExpectedEvent event, FeedRecord record) {
    String type =
        EventTypes.qualifiedType(event.type(), StoredEvent.of(record.bytes()).text("kind"));
    return new Envelope(event.eventId(), event.orderId(), type, record.bytes());
  }

  private List<Fetched> store(
      List<Fetched> batch, Map<UUID, List<NewEmail>> emailsByEvent, Instant now) {
    Set<UUID> stillMissing =
        expected.markRecovered(
            batch.stream()
                .filter(each -> each.failure() == null)
                .map(each -> each.event().eventId())
                .toList());
    List<Fetched> stored =
        batch.stream().filter(each -> stillMissing.contains(each.event().eventId())).toList();
    List<NewEmail> emails = new ArrayList<>();
    for (Fetched each : stored) {
      ExpectedEvent event = each.event();
      FeedRecord record =
          Objects.requireNonNullElse(
              each.record(), new FeedRecord("", Map.of("ce_type", event.type())));
      Envelope envelope = envelope(event, record);
      if (each.record() == null) {
        possiblySent.deadLetter(
            envelope,
            record.kafkaHeaders(),
            event.occurredAt(),
            "the event was missing, and order-service no longer has it; the shop must report it again");
      } else if (event.occurredAt().plus(maxAge).isBefore(now)) {
        possiblySent.deadLetter(
            envelope,
            record.kafkaHeaders(),
            event.occurredAt(),
            "the event was missing, and is older than notification.reconciliation.max-age");
      } else {
        emails.addAll(Objects.requireNonNull(emailsByEvent.get(event.eventId())));
      }
    }
    inbox.enqueue(emails);
    possiblySent.markRecovered(emails);
    return stored;
  }
}
