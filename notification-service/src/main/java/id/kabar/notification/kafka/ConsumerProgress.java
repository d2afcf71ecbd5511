package id.kabar.notification.kafka;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.settings.NotificationSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.stereotype.Component;

/** How far the listeners of all instances have read the event topics. */
@Component
public class ConsumerProgress {

  private final TopicAdmin admin;
  private final KafkaListenerEndpointRegistry listeners;
  private final String deadLetterTopic;

  ConsumerProgress(
      TopicAdmin admin, KafkaListenerEndpointRegistry listeners, NotificationSettings settings) {
    this.admin = admin;
    this.listeners = listeners;
    this.deadLetterTopic = settings.topics().deadLetters();
  }

  /**
   * Returns the progress on every partition of the event topics that exist.
   *
   * @throws org.apache.kafka.common.KafkaException if Kafka is unavailable or denies access
   */
  public Map<TopicPartition, PartitionProgress> read() {
    Map<TopicPartition, PartitionProgress> progress = new HashMap<>();
    for (MessageListenerContainer listener : listeners.getListenerContainers()) {
      List<String> topics = List.of(requireNonNull(listener.getContainerProperties().getTopics()));
      if (!topics.contains(deadLetterTopic)) {
        progress.putAll(read(requireNonNull(listener.getGroupId()), admin.partitions(topics)));
      }
    }
    return progress;
  }

  private Map<TopicPartition, PartitionProgress> read(
      String group, List<TopicPartition> partitions) {
    Map<TopicPartition, Long> next = admin.nextOffsets(partitions, admin.committed(group));
    Set<TopicPartition> assigned = admin.assigned(group);
    Map<TopicPartition, PartitionProgress> progress = new HashMap<>();
    admin
        .offsets(partitions, OffsetSpec.latest())
        .forEach(
            (partition, end) ->
                progress.put(
                    partition,
                    new PartitionProgress(
                        next.getOrDefault(partition, 0L), end, assigned.contains(partition))));
    return progress;
  }
}
