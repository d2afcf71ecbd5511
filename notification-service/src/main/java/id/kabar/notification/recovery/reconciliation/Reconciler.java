package id.kabar.notification.recovery.reconciliation;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.kafka.ConsumerProgress;
import id.kabar.notification.kafka.PartitionProgress;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.store.DatabaseErrors;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/**
 * Compares order-service's event feed with the ledger, by event id, and recovers what is missing
 * (K-7). One instance at a time holds the lease; every step is safe to repeat or to run twice.
 */
@Component
class Reconciler {

  /** Per step and run, so that a large backlog in one step does not starve the others. */
  private static final Duration STEP_BUDGET = Duration.ofSeconds(4);

  private final ReconciliationState state;
  private final ExpectedEvents expected;
  private final FeedClient feed;
  private final Gaps gaps;
  private final ConsumerProgress consumers;
  private final Recovery recovery;
  private final EmailKinds kinds;

  /** The last event reviewed per status. A large backlog is reviewed over several runs. */
  private final Map<EventStatus, ExpectedEvent> reviewed = new EnumMap<>(EventStatus.class);

  private @Nullable ReadBarrier barrier;

  Reconciler(
      ReconciliationState state,
      ExpectedEvents expected,
      FeedClient feed,
      Gaps gaps,
      ConsumerProgress consumers,
      Recovery recovery,
      EmailKinds kinds) {
    this.state = state;
    this.expected = expected;
    this.feed = feed;
    this.gaps = gaps;
    this.consumers = consumers;
    this.recovery = recovery;
    this.kinds = kinds;
  }

  synchronized void run() {
    try {
      Instant started = state.acquireLease().orElse(null);
      if (started == null) {
        barrier = null;
        return;
      }
      for (EventStatus status :
          List.of(
              EventStatus.UNREAD,
              EventStatus.MISSING,
              EventStatus.QUEUED,
              EventStatus.DEAD_LETTER,
              EventStatus.UNPUBLISHED)) {
        repeat(() -> review(status));
      }
      expected.reopenUnsent();
      repeat(() -> followFeed(started));
      detectMissing(started);
      repeat(() -> recovery.recoverBatch(started));
      repeat(expected::prune);
      state.recordSuccess();
    } catch (RuntimeException e) {
      barrier = null; // consumers without a database are stalled, not idle
      boolean kafka = e instanceof KafkaException;
      if (kafka || e instanceof OrderServiceException || DatabaseErrors.rejection(e).isPresent()) {
        // For the other instances. A run calls Kafka only after it has read the feed.
        state.recordFailure("Failed to reconcile events: " + causeOf(e), kafka);
      }
      throw e;
    }
  }

  void releaseLease() {
    state.releaseLease();
  }

  /** Updates the next batch of events in a status; continues only while that finds changes. */
  private boolean review(EventStatus status) {
    ExpectedEvent last = reviewed.remove(status);
    List<ExpectedEvent> batch = expected.withStatus(status, last, ExpectedEvents.BATCH);
    if (batch.isEmpty()) {
      return last != null;
    }
    EventStatus otherwise =
        switch (status) {
          case QUEUED, DEAD_LETTER -> EventStatus.DISCARDED; // it was received, and deleted by hand
          case UNPUBLISHED -> EventStatus.UNREAD; // unless the feed says otherwise
          default -> status;
        };
    Map<UUID, EventStatus> ifNotInLedger = new HashMap<>();
    batch.forEach(event -> ifNotInLedger.put(event.eventId(), otherwise));
    if (status == EventStatus.UNPUBLISHED) {
      feed.find(List.copyOf(ifNotInLedger.keySet()))
          .forEach(event -> ifNotInLedger.put(event.eventId(), event.statusIfNotReceived()));
    }
    boolean changed = expected.update(status, ifNotInLedger) > 0;
    if (batch.size() < ExpectedEvents.BATCH) {
      return last != null && changed;
    }
    reviewed.put(status, batch.getLast());
    return changed;
  }

  private boolean followFeed(Instant now) {
    long cursor = state.cursor();
    FeedPage page = feed.page(cursor);
    gaps.recordIn(page, now); // before the cursor moves past them
    if (!page.events().isEmpty()) {
      expected.add(cursor, page.next(), page.events().stream().filter(this::causesEmail).toList());
    }
    return page.hasMore();
  }

  private boolean causesEmail(FeedEvent event) {
    return EventTypes.isRequested(event.type())
        || kinds.typeOf(kinds.nameOf(event.type())).isPresent();
  }

  private void detectMissing(Instant started) {
    if (expected.unreadBefore(started).isEmpty()) {
      barrier = null;
      return;
    }
    Map<TopicPartition, PartitionProgress> progress = consumers.read();
    ReadBarrier current = barrier == null ? new ReadBarrier(started, progress) : barrier;
    barrier = current;
    if (current.advance(started, progress)) {
      barrier = null;
      repeat(() -> markMissing(expected.unreadBefore(current.takenAt())));
    }
  }

  private boolean markMissing(List<UUID> unread) {
    expected.update(
        EventStatus.UNREAD, unread.stream().collect(toMap(id -> id, _ -> EventStatus.MISSING)));
    return unread.size() == ExpectedEvents.BATCH;
  }

  private static void repeat(BooleanSupplier step) {
    long started = System.nanoTime();
    while (step.getAsBoolean() && System.nanoTime() - started < STEP_BUDGET.toNanos()) {}
  }

  /** Names the system that failed, and the cause. */
  static String causeOf(RuntimeException e) {
    return switch (e) {
      case OrderServiceException failure -> failure.getMessage();
      case TimeoutException _ -> "Kafka does not respond";
      case KafkaException _ -> {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
        yield "Kafka request failed: " + requireNonNullElse(cause.getMessage(), cause.toString());
      }
      case DataAccessException _, TransactionException _ -> DatabaseErrors.explain(e);
      default -> e.toString();
    };
  }
}
