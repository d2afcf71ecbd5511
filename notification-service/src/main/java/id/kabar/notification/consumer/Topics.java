package id.kabar.notification.consumer;

import id.kabar.notification.settings.NotificationSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Looks after the two topics while the service runs. The events' topic belongs to outbox-relay,
 * which creates it; here it is only waited for, noticed when it was made anew, and asked for events
 * that nobody reads. The dead letters' topic is created when it is absent, at any time, and never
 * changed: Spring's own {@code NewTopic} beans would add partitions to it.
 */
@Component
public class Topics implements DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(Topics.class);

  private static final int LONGEST_CALL_MILLIS = 5_000;

  /** By then every instance has noticed that the topic was made anew. */
  private static final Duration KNOWN_TO_ALL = Duration.ofSeconds(20);

  /** A topic that keeps its records for ever. */
  private static final Duration FOR_EVER = Duration.ofDays(100 * 365L);

  /**
   * A dead letter is its event plus a few headers: the broker's usual limit would refuse the dead
   * letter of an event that just fitted.
   */
  private static final String LARGEST_DEAD_LETTER = "2097152";

  private final NotificationSettings settings;
  private final KafkaListenerEndpointRegistry listeners;
  private final OrderPaidListener listener;
  private final Admin admin;

  private boolean reachable = true;
  private @Nullable Uuid known;
  private long newSince;
  private Map<TopicPartition, Long> read = Map.of();

  /** Zero while no event waits in vain, as far as Kafka tells. */
  private volatile long unreadSince;

  private volatile boolean unreadIsKnown;

  Topics(
      NotificationSettings settings,
      KafkaListenerEndpointRegistry listeners,
      OrderPaidListener listener,
      KafkaAdmin kafka) {
    this.settings = settings;
    this.listeners = listeners;
    this.listener = listener;
    Map<String, Object> connection = new HashMap<>(kafka.getConfigurationProperties());
    connection.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, LONGEST_CALL_MILLIS);
    connection.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, LONGEST_CALL_MILLIS);
    this.admin = Admin.create(connection);
  }

  @Scheduled(fixedDelayString = "${notification.listener.look-every:10s}")
  void look() {
    boolean unread = false;
    boolean told = false;
    try {
      TopicDescription events = find(settings.topics().orderPaid()).orElse(null);
      if (events == null) {
        if (!Uuid.ZERO_UUID.equals(known)) {
          log.info("Topic {} is absent", settings.topics().orderPaid());
        }
        known = Uuid.ZERO_UUID;
        told = true;
      } else {
        noticeNewTopic(events);
        unread = isStuck(events);
        told = true;
        if (find(settings.topics().deadLetters()).isEmpty()) {
          createDeadLetters(events.partitions().size());
        }
      }
      reachable = true;
    } catch (KafkaException e) {
      if (reachable) {
        log.warn("Cannot look at the topics, trying on: {}", e.toString());
      }
      reachable = false;
    }
    unreadIsKnown = told;
    if (!unread) {
      unreadSince = 0;
    } else if (unreadSince == 0) {
      unreadSince = System.nanoTime();
    }
  }

  /**
   * Consumers have to agree again on who reads what, when it is noticed and once more when all have
   * noticed: if the topic was made anew while they did so, Kafka's client may leave it to nobody,
   * as it finds the same number of partitions as before.
   */
  private void noticeNewTopic(TopicDescription events) {
    boolean isNew = known != null && !known.equals(events.topicId());
    known = events.topicId();
    if (isNew) {
      log.warn("Topic {} is new: reading it from its beginning", events.name());
      newSince = System.nanoTime();
    }
    if (isNew || (newSince != 0 && System.nanoTime() - newSince > KNOWN_TO_ALL.toNanos())) {
      newSince = isNew ? newSince : 0;
      listener.readFromTheBeginning(isNew);
      container().enforceRebalance();
    }
  }

  /**
   * Whether the partitions of this instance hold events, and none was read since the last look.
   *
   * @throws KafkaException also if this instance has no partition because Kafka refuses it the
   *     group
   */
  private boolean isStuck(TopicDescription events) {
    Map<TopicPartition, @Nullable OffsetAndMetadata> committed =
        await(
            admin
                .listConsumerGroupOffsets(settings.listener().group())
                .partitionsToOffsetAndMetadata());
    Collection<TopicPartition> assigned =
        container().isRunning() ? container().getAssignedPartitions() : partitionsOf(events);
    if (assigned == null || assigned.isEmpty()) {
      return false;
    }
    Map<TopicPartition, Long> ends = offsets(assigned, OffsetSpec.latest());
    Map<TopicPartition, Long> next = offsets(assigned, OffsetSpec.earliest());
    committed.forEach(
        (partition, offset) ->
            next.computeIfPresent(
                partition,
                (_, first) -> offset == null ? first : Math.max(first, offset.offset())));
    boolean stuck = next.equals(read) && !next.equals(ends);
    read = next;
    return stuck;
  }

  /** While this instance does not listen, others may read any of them, or nobody does. */
  private static List<TopicPartition> partitionsOf(TopicDescription events) {
    return events.partitions().stream()
        .map(partition -> new TopicPartition(events.name(), partition.partition()))
        .toList();
  }

  /** Whether Kafka has told if events wait: it may be away, or refuse us. */
  boolean unreadIsKnown() {
    return unreadIsKnown;
  }

  /** How long events have waited for this instance without one being read; zero if none waits. */
  Duration unread() {
    long since = unreadSince;
    return since == 0 ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
  }

  private Map<TopicPartition, Long> offsets(
      Collection<TopicPartition> partitions, OffsetSpec which) {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    await(
            admin
                .listOffsets(partitions.stream().collect(Collectors.toMap(p -> p, _ -> which)))
                .all())
        .forEach((partition, found) -> offsets.put(partition, found.offset()));
    return offsets;
  }

  private MessageListenerContainer container() {
    MessageListenerContainer container = listeners.getListenerContainer(OrderPaidListener.ID);
    if (container == null) {
      throw new IllegalStateException("there is no listener");
    }
    return container;
  }

  /**
   * How long the broker keeps an event, which may come again for so long.
   *
   * @throws KafkaException if the broker does not tell
   */
  public Duration retention() {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, settings.topics().orderPaid());
    String millis =
        await(admin.describeConfigs(List.of(topic)).all())
            .values()
            .iterator()
            .next()
            .get(TopicConfig.RETENTION_MS_CONFIG)
            .value();
    Duration found = Duration.ofMillis(Long.parseLong(millis));
    return found.isNegative() || found.compareTo(FOR_EVER) > 0 ? FOR_EVER : found;
  }

  /**
   * @param partitions as many as the events' topic has: a dead letter keeps its event's partition
   */
  private void createDeadLetters(int partitions) {
    var topic =
        new NewTopic(settings.topics().deadLetters(), Optional.of(partitions), Optional.empty())
            .configs(
                Map.of(
                    TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
                    LARGEST_DEAD_LETTER,
                    TopicConfig.RETENTION_MS_CONFIG,
                    Long.toString(settings.topics().deadLetterRetention().toMillis())));
    try {
      await(admin.createTopics(List.of(topic)).all());
      log.info("Created topic {} with {} partitions", topic.name(), partitions);
    } catch (TopicExistsException e) {
      log.debug("Another instance was faster", e);
    }
  }

  private Optional<TopicDescription> find(String topic) {
    try {
      return await(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
          .findFirst();
    } catch (UnknownTopicOrPartitionException e) {
      return Optional.empty();
    }
  }

  private static <T> T await(KafkaFuture<T> answer) {
    try {
      return answer.get(2L * LONGEST_CALL_MILLIS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException known ? known : new KafkaException(e.getCause());
    } catch (TimeoutException e) {
      throw new KafkaException(e);
    } catch (InterruptedException e) {
      throw new InterruptException(e); // which interrupts this thread anew
    }
  }

  @Override
  public void destroy() {
    admin.close(Duration.ofSeconds(1));
  }
}
