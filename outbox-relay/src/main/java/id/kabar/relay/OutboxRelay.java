package id.kabar.relay;

import id.kabar.relay.Publisher.Refused;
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
 * it. A round publishes the due events of a few buckets, and holds the buckets' locks until they
 * are settled.
 */
final class OutboxRelay implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(OutboxRelay.class);

  /** What a round says about the next one. */
  enum Pace {
    /** There is likely a backlog: go on, and let another worker help. */
    GO_ON,
    /** Published all there was: wait for a notification, look again soon. */
    CAUGHT_UP,
    /** Found nothing: wait for a notification, look again ever later. */
    IDLE,
    /** A server does not answer: leave it alone for a while. */
    BACK_OFF
  }

  private final Publisher publisher;
  private final Broker broker;
  private final RelayMetrics metrics;
  private final RelaySettings settings;
  private final AtomicBoolean settlementFailed;
  private final RoundSize size;

  /**
   * @param settlementFailed shared by all workers of a relay. After a failed settlement, every
   *     round tests its settlement before it sends. Only such a tested round ends this mode: an
   *     untested one may succeed without the right that is missing
   */
  OutboxRelay(
      Publisher publisher,
      Broker broker,
      RelayMetrics metrics,
      RelaySettings settings,
      AtomicBoolean settlementFailed) {
    this.publisher = publisher;
    this.broker = broker;
    this.metrics = metrics;
    this.settings = settings;
    this.settlementFailed = settlementFailed;
    this.size = new RoundSize(settings);
  }

  /**
   * Sent before settled: a crash in between repeats the events, the other way round would lose
   * them.
   *
   * @throws SQLException when the session is of no more use; what was claimed is claimed again
   */
  Pace relayOnce(Outbox outbox) throws SQLException {
    Claim claim = claim(outbox);
    boolean more = size.filledBy(claim);
    size.learn(claim);
    if (claim.events().isEmpty()) {
      outbox.rollback();
      return Pace.IDLE;
    }
    boolean testFirst = settlementFailed.get();
    if (testFirst) { // what cannot be settled would be published again and again
      outbox.testSettlement(claim.events(), settings.archive().keepPayload());
    }
    Publisher.Result result = publish(claim);
    settle(outbox, result);
    if (testFirst) {
      settlementFailed.set(false);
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
    return result;
  }

  private void settle(Outbox outbox, Publisher.Result result) throws SQLException {
    if (result.isEmpty()) {
      outbox.rollback();
      return;
    }
    Set<UUID> parked;
    try {
      parked = new HashSet<>(outbox.refuse(result.refused(), settings.attempts()));
      outbox.settle(result.confirmed(), settings.archive().keepPayload());
    } catch (SQLException e) {
      settlementFailed.set(true);
      metrics.unsettled(result.confirmed().size());
      throw e;
    }
    metrics.published(result.confirmed().size());
    for (Refused refused : result.refused()) {
      if (parked.contains(refused.event().id())) {
        log.warn("Parked {}: {}", refused.event(), refused.failure().reason());
      } else {
        log.info(
            "Failed to publish {}; retrying later: {}",
            refused.event(),
            refused.failure().reason());
      }
    }
  }

  private Pace pace(Publisher.Result result, boolean more) {
    Failure trouble = result.trouble();
    if (trouble != null && trouble.fate() == Failure.Fate.OUTAGE) {
      broker.failed(trouble.reason());
      return Pace.BACK_OFF;
    }
    if (trouble != null && result.isEmpty()) {
      return Pace.BACK_OFF;
    }
    broker.confirmed();
    return more || trouble != null ? Pace.GO_ON : Pace.CAUGHT_UP;
  }

  /** Ends the round under way, from another thread. */
  void giveUp() {
    publisher.giveUp();
  }

  @Override
  public void close() {
    publisher.close();
  }
}
