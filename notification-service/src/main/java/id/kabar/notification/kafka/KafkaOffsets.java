package id.kabar.notification.kafka;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import id.kabar.notification.settings.NotificationSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.stereotype.Component;

/** The offsets that reconciliation reads and writes. All methods throw {@link KafkaException}. */
@Component
public class KafkaOffsets implements DisposableBean {

  private static final int TIMEOUT_MILLIS = 5_000;

  private final Admin admin;
  private final KafkaListenerEndpointRegistry listeners;
  private final NotificationSettings settings;
  private final TopicPartition checkpointPartition;

  KafkaOffsets(
      KafkaAdmin kafka, KafkaListenerEndpointRegistry listeners, NotificationSettings settings) {
    Map<String, Object> connection = new HashMap<>(kafka.getConfigurationProperties());
    connection.put(AdminClientConfig.CLIENT_ID_CONFIG, "notification-service-reconciliation");
    connection.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
    connection.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
    this.admin = Admin.create(connection);
    this.listeners = listeners;
    this.settings = settings;
    this.checkpointPartition = new TopicPartition(settings.topics().orderPaid(), 0);
  }

  /** The progress on every partition of the event topics that exist. */
  public Map<TopicPartition, PartitionProgress> progress() {
    Map<TopicPartition, PartitionProgress> progress = new HashMap<>();
    for (MessageListenerContainer listener : listeners.getListenerContainers()) {
      List<String> topics = List.of(requireNonNull(listener.getContainerProperties().getTopics()));
      if (!topics.contains(settings.topics().deadLetters())) {
        progress.putAll(progress(requireNonNull(listener.getGroupId()), partitions(topics)));
      }
    }
    return progress;
  }

  private Map<TopicPartition, PartitionProgress> progress(
      String group, List<TopicPartition> partitions) {
    Map<TopicPartition, Long> starts = offsets(partitions, OffsetSpec.earliest());
    Map<TopicPartition, Long> committed = committed(group);
    Set<TopicPartition> assigned = assigned(group);
    Map<TopicPartition, PartitionProgress> progress = new HashMap<>();
    offsets(partitions, OffsetSpec.latest())
        .forEach(
            (partition, end) -> {
              long next =
                  Math.max(
                      starts.getOrDefault(partition, 0L), committed.getOrDefault(partition, 0L));
              progress.put(
                  partition, new PartitionProgress(next, end, assigned.contains(partition)));
            });
    return progress;
  }

  /** A group without members, whose only offset is the ledger checkpoint. */
  public String checkpointGroup() {
    return settings.listener().group() + "-ledger";
  }

  /** Zero if Kafka has none. */
  public long readCheckpoint() {
    return committed(checkpointGroup()).getOrDefault(checkpointPartition, 0L);
  }

  public void writeCheckpoint(long position) {
    await(
        admin
            .alterConsumerGroupOffsets(
                checkpointGroup(), Map.of(checkpointPartition, new OffsetAndMetadata(position)))
            .all());
  }

  private List<TopicPartition> partitions(List<String> topics) {
    Set<String> existing = await(admin.listTopics().names());
    return await(
            admin
                .describeTopics(topics.stream().filter(existing::contains).toList())
                .allTopicNames())
        .values()
        .stream()
        .flatMap(
            topic ->
                topic.partitions().stream()
                    .map(each -> new TopicPartition(topic.name(), each.partition())))
        .toList();
  }

  private Map<TopicPartition, Long> offsets(List<TopicPartition> partitions, OffsetSpec which) {
    return await(
            admin.listOffsets(partitions.stream().collect(toMap(each -> each, _ -> which))).all())
        .entrySet()
        .stream()
        .collect(toMap(Map.Entry::getKey, each -> each.getValue().offset()));
  }

  private Map<TopicPartition, Long> committed(String groupId) {
    return await(admin.listConsumerGroupOffsets(groupId).partitionsToOffsetAndMetadata())
        .entrySet()
        .stream()
        .filter(each -> each.getValue() != null)
        .collect(toMap(Map.Entry::getKey, each -> each.getValue().offset()));
  }

  private Set<TopicPartition> assigned(String group) {
    try {
      return await(admin.describeConsumerGroups(List.of(group)).all()).values().stream()
          .flatMap(description -> description.members().stream())
          .flatMap(member -> member.assignment().topicPartitions().stream())
          .collect(toSet());
    } catch (GroupIdNotFoundException noConsumerHasJoined) {
      return Set.of();
    }
  }

  private static <T> T await(KafkaFuture<T> response) {
    try {
      return response.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }

  @Override
  public void destroy() {
    admin.close(Duration.ZERO);
  }
}
