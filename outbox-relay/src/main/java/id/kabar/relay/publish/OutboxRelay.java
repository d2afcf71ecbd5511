package id.kabar.relay.publish;

import static java.util.Objects.requireNonNull;

import id.kabar.relay.RelaySettings;
import id.kabar.relay.outbox.Claim;
import id.kabar.relay.outbox.Outbox;
import id.kabar.relay.outbox.Outbox.Confirmed;
import id.kabar.relay.outbox.Outbox.Rejected;
import id.kabar.support.logging.Story;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes every committed event (K-1): it takes none out of the outbox before Kafka has confirmed
 * it. A batch publishes the due events of a few buckets, and holds the buckets' locks until they
 * are marked published.
 */
final class OutboxRelay implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(OutboxRelay.class);

  /** When the next batch starts. */
  enum Pace {
    /** There is likely a backlog: continue, and let another worker help. */
    CONTINUE,
    /** Published all there was: wait for a notification, poll again soon. */
    CAUGHT_UP,
    /** Found nothing: wait for a notification, poll at growing intervals. */
    IDLE,
    /** A server is unavailable: retry after a delay. */
    BACK_OFF
  }

  private final Publisher publisher;
  private final Broker broker;
  private final RelayMetrics metrics;
  private final RelaySettings settings;
  private final AtomicBoolean markingFailed;
  private final BatchSize size;

  /**
   * @param markingFailed shared by all workers of a relay. After marking has failed, every batch
   *     tests it before sending. Only a tested batch ends this mode: an untested one may succeed
   *     without the missing privilege
   */
  OutboxRelay(
      Publisher publisher,
      Broker broker,
      RelayMetrics metrics,
      RelaySettings settings,
      AtomicBoolean markingFailed) {
    this.publisher = publisher;
    this.broker = broker;
    this.metrics = metrics;
    this.settings = settings;
    this.markingFailed = markingFailed;
    this.size = new BatchSize(settings);
  }

  /**
   * Sent before marked: a crash in between duplicates the events, the opposite order would lose
   * them.
   *
   * @throws SQLException when the session is unusable; what was claimed is claimed again
   */
  Pace relayOnce(Outbox outbox) throws SQLException {
    Claim claim = claim(outbox);
    boolean more = size.filledBy(claim);
    size.learn(claim);
    if (claim.events().isEmpty()) {
      outbox.rollback();
      return Pace.IDLE;
    }
    boolean testFirst = markingFailed.get();
    if (testFirst) { // what cannot be marked would be published again and again
      outbox.testMarking(claim.events(), settings.archive().keepPayload());
    }
    Publisher.Result result = publish(claim);
    markPublished(outbox, result);
    if (testFirst) {
      markingFailed.set(false);
    }
    return pace(result, more);
  }

  private Claim claim(Outbox outbox) throws SQLException {
    long start = System.nanoTime();
    Claim claim = outbox.claim(size.buckets(), size.events(), settings.batch().bytes().toBytes());
    metrics.claimed(claim.events().size(), Duration.ofNanos(System.nanoTime() - start));
    return claim;
  }

  private Publisher.Result publish(Claim claim) {
    long start = System.nanoTime();
    Publisher.Result result = publisher.publish(claim.events());
    metrics.sent(Duration.ofNanos(System.nanoTime() - start));
    if (Story.isEnabled()) {
      result.confirmed().forEach(this::logPublished);
    }
    return result;
  }

  /** Before the marking, because the record is in Kafka even if that fails. */
  private void logPublished(Confirmed confirmed) {
    Claim.Event event = confirmed.event();
    String topic = requireNonNull(settings.topicOf(event.eventType()));
    String position = Story.position(topic, confirmed.partition(), confirmed.offset());
    Story.log(event.aggregateId(), event.id(), "Published to " + position);
  }

  private void markPublished(Outbox outbox, Publisher.Result result) throws SQLException {
    if (result.isEmpty()) {
      outbox.rollback();
      return;
    }
    Set<UUID> parked;
    try {
      parked = new HashSet<>(outbox.reject(result.rejected(), settings.attempts()));
      outbox.markPublished(result.confirmed(), settings.archive().keepPayload());
    } catch (SQLException e) {
      markingFailed.set(true);
      metrics.unmarked(result.confirmed().size());
      throw e;
    }
    metrics.published(result.confirmed().size());
    for (Rejected rejected : result.rejected()) {
      if (parked.contains(rejected.event().id())) {
        log.warn("Parked {}: {}", rejected.event(), rejected.reason());
      } else {
        log.info("Failed to publish {}; retrying later: {}", rejected.event(), rejected.reason());
      }
    }
  }

  private Pace pace(Publisher.Result result, boolean more) {
    Failure abortCause = result.abortCause();
    if (abortCause != null && abortCause.kind() == Failure.Kind.OUTAGE) {
      broker.failed(abortCause.reason());
      return Pace.BACK_OFF;
    }
    if (abortCause != null && result.isEmpty()) {
      return Pace.BACK_OFF;
    }
    broker.confirmed();
    return more || abortCause != null ? Pace.CONTINUE : Pace.CAUGHT_UP;
  }

  /** Ends the batch in flight, from another thread. */
  void abort() {
    publisher.abort();
  }

  @Override
  public void close() {
    publisher.close();
  }
}
