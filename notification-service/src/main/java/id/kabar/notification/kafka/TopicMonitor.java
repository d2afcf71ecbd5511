package id.kabar.notification.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.listener.MessageListenerContainer;

/** Detects that one event topic was recreated, or that its records are not being read. */
final class TopicMonitor {

  private static final Logger log = LoggerFactory.getLogger(TopicMonitor.class);

  /** By then every instance has detected a recreated topic. */
  private static final Duration DETECTED_BY_ALL = Duration.ofSeconds(20);

  private enum Reading {
    CURRENT,
    /** For one poll only, which usually means that a commit is pending. */
    BEHIND,
    STALLED
  }

  private final String topic;
  private final TopicAdmin admin;
  private final EventTopics records;
  private final OrderEventListener listener;

  /** Null until the topic is known to have existed; zero if it has been deleted since. */
  private @Nullable Uuid topicId;

  private boolean absent;
  private long recreatedAt;
  private Map<TopicPartition, Long> lastPositions = Map.of();

  /** No record for the listener lies between {@link #lastPositions} and these offsets. */
  private Map<TopicPartition, Long> emptyUntil = Map.of();

  /** By {@link System#nanoTime()}; zero unless the offsets have stopped before the topic's end. */
  private long behindSince;

  /** Likewise, once it is confirmed that records wait there. */
  private volatile long stalledSince;

  private volatile boolean known;

  TopicMonitor(String topic, TopicAdmin admin, EventTopics records, OrderEventListener listener) {
    this.topic = topic;
    this.admin = admin;
    this.records = records;
    this.listener = listener;
  }

  void poll(MessageListenerContainer container) {
    Reading reading = Reading.CURRENT;
    boolean succeeded = false;
    try {
      TopicDescription description = admin.find(topic).orElse(null);
      if (description != null) {
        checkIdentity(description, container);
        reading = checkReading(description, container);
      } else if (!absent) {
        onAbsence(container);
      }
      succeeded = true;
    } finally {
      known = succeeded;
      if (reading == Reading.CURRENT) {
        behindSince = 0;
      } else if (behindSince == 0) {
        behindSince = System.nanoTime();
      }
      stalledSince = reading == Reading.STALLED ? behindSince : 0;
    }
  }

  /** On a first start, no old offset exists that would skip the records of the coming topic. */
  private void onAbsence(MessageListenerContainer container) {
    if (topicId != null
        || listener.wasAssigned(topic)
        || committed(container).keySet().stream().anyMatch(each -> each.topic().equals(topic))) {
      topicId = Uuid.ZERO_UUID;
    }
    absent = true;
    log.info("Topic {} does not exist; waiting for outbox-relay to create it", topic);
  }

  /**
   * Rebalances on detection, and again once all instances have detected it. If a topic is recreated
   * during a rebalance with the same number of partitions, Kafka's client may leave it unassigned.
   */
  private void checkIdentity(TopicDescription description, MessageListenerContainer container) {
    boolean recreated = topicId != null && !topicId.equals(description.topicId());
    topicId = description.topicId();
    absent = false;
    if (recreated) {
      log.warn("Topic {} is new; reading it from the beginning", topic);
      recreatedAt = System.nanoTime();
      lastPositions = Map.of();
      listener.startRewinding(topic);
      container.enforceRebalance();
    } else if (recreatedAt != 0 && System.nanoTime() - recreatedAt > DETECTED_BY_ALL.toNanos()) {
      recreatedAt = 0;
      listener.stopRewinding(topic);
      container.enforceRebalance();
    }
  }

  /** Queries the group first, so that a missing permission fails even without partitions. */
  private Reading checkReading(TopicDescription description, MessageListenerContainer container) {
    Map<TopicPartition, Long> committed = committed(container);
    Collection<TopicPartition> assigned =
        container.isRunning()
            ? container.getAssignedPartitions()
            : TopicAdmin.partitionsOf(description);
    if (assigned == null || assigned.isEmpty()) {
      return Reading.CURRENT;
    }
    Map<TopicPartition, Long> ends = admin.offsets(assigned, OffsetSpec.latest());
    Map<TopicPartition, Long> positions = admin.nextOffsets(assigned, committed);
    if (!positions.equals(lastPositions)) {
      lastPositions = positions;
      emptyUntil = positions;
      return Reading.CURRENT;
    }
    if (ends.equals(emptyUntil)) {
      return Reading.CURRENT;
    }
    return behindSince == 0 ? Reading.BEHIND : confirmStall(ends);
  }

  /**
   * Offsets alone prove no stall: the listener commits none for the marker that ends a transaction.
   */
  private Reading confirmStall(Map<TopicPartition, Long> ends) {
    try {
      if (!records.hasRecords(lastPositions, ends)) {
        emptyUntil = ends;
        return Reading.CURRENT;
      }
    } catch (KafkaException e) {
      if (stalledSince == 0) {
        log.warn(
            "Failed to read topic {} after its committed offsets; retrying: {}",
            topic,
            e.toString());
      }
    }
    return Reading.STALLED;
  }

  private Map<TopicPartition, Long> committed(MessageListenerContainer container) {
    return admin.committed(Objects.requireNonNull(container.getGroupId()));
  }

  /** Whether the latest poll succeeded. */
  boolean isKnown() {
    return known;
  }

  Duration stalledFor() {
    long since = stalledSince;
    return since == 0 ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
  }
}
