package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.kafka.PartitionProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The ends of the event topics at one moment. Once the consumers have passed them, an event that
 * was published before that moment and is not in the ledger is missing rather than unread.
 */
final class ReadBarrier {

  /**
   * A live consumer commits nothing for offsets that it skipped: transaction markers, or records
   * that a restored broker wrote below its position. Such a partition passes after this time.
   */
  static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

  private record Remaining(long end, long next, Instant since) {}

  private final Instant takenAt;
  private final Map<TopicPartition, Remaining> remaining = new HashMap<>();

  ReadBarrier(Instant takenAt, Map<TopicPartition, PartitionProgress> progress) {
    this.takenAt = takenAt;
    progress.forEach(
        (partition, now) ->
            remaining.put(partition, new Remaining(now.end(), now.next(), takenAt)));
  }

  Instant takenAt() {
    return takenAt;
  }

  /** Records the current progress and returns whether all partitions have passed. */
  boolean advance(Instant time, Map<TopicPartition, PartitionProgress> progress) {
    remaining.keySet().retainAll(progress.keySet());
    progress.forEach(
        (partition, now) ->
            remaining.computeIfPresent(partition, (_, before) -> advance(before, now, time)));
    return remaining.isEmpty();
  }

  private static @Nullable Remaining advance(
      Remaining before, PartitionProgress now, Instant time) {
    if (now.next() >= Math.min(before.end(), now.end())) { // a restored log can be shorter
      return null;
    }
    if (!now.assigned() || now.next() != before.next()) {
      return new Remaining(before.end(), now.next(), time);
    }
    return time.isBefore(before.since().plus(IDLE_TIMEOUT)) ? before : null;
  }
}
