package id.kabar.notification.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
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

  private final String topic;
  private final TopicAdmin admin;
  private final OrderEventListener listener;
  private @Nullable Uuid topicId;
  private long recreatedAt;
  private Map<TopicPartition, Long> lastPositions = Map.of();

  /** By {@link System#nanoTime()}; zero unless reading has stalled. */
  private volatile long stalledSince;

  private volatile boolean known;

  TopicMonitor(String topic, TopicAdmin admin, OrderEventListener listener) {
    this.topic = topic;
    this.admin = admin;
    this.listener = listener;
  }

  void poll(MessageListenerContainer container) {
    boolean stalled = false;
    boolean succeeded = false;
    try {
      TopicDescription description = admin.find(topic).orElse(null);
      if (description != null) {
        checkIdentity(description, container);
        stalled = isStalled(description, container);
      } else if (!Uuid.ZERO_UUID.equals(topicId)) {
        log.info("Topic {} does not exist; waiting for outbox-relay to create it", topic);
        topicId = Uuid.ZERO_UUID;
      }
      succeeded = true;
    } finally {
      known = succeeded;
      if (!stalled) {
        stalledSince = 0;
      } else if (stalledSince == 0) {
        stalledSince = System.nanoTime();
      }
    }
  }

  /**
   * Rebalances on detection, and again once all instances have detected it. If a topic is recreated
   * during a rebalance with the same number of partitions, Kafka's client may leave it unassigned.
   */
  private void checkIdentity(TopicDescription description, MessageListenerContainer container) {
    boolean recreated = topicId != null && !topicId.equals(description.topicId());
    topicId = description.topicId();
    if (recreated) {
      log.warn("Topic {} is new; reading it from the beginning", topic);
      recreatedAt = System.nanoTime();
      listener.startRewinding(topic);
      container.enforceRebalance();
    } else if (recreatedAt != 0 && System.nanoTime() - recreatedAt > DETECTED_BY_ALL.toNanos()) {
      recreatedAt = 0;
      listener.stopRewinding(topic);
      container.enforceRebalance();
    }
  }

  /** Queries the group first, so that a missing permission fails even without partitions. */
  private boolean isStalled(TopicDescription description, MessageListenerContainer container) {
    Map<TopicPartition, Long> committed =
        admin.committed(Objects.requireNonNull(container.getGroupId()));
    Collection<TopicPartition> assigned =
        container.isRunning()
            ? container.getAssignedPartitions()
            : TopicAdmin.partitionsOf(description);
    if (assigned == null || assigned.isEmpty()) {
      return false;
    }
    Map<TopicPartition, Long> ends = admin.offsets(assigned, OffsetSpec.latest());
    Map<TopicPartition, Long> positions = admin.nextOffsets(assigned, committed);
    boolean stalled = positions.equals(lastPositions) && !positions.equals(ends);
    lastPositions = positions;
    return stalled;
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
