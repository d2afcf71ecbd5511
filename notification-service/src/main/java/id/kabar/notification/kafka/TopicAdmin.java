package id.kabar.notification.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.stereotype.Component;

/** The service's Kafka admin client. Calls block, and every failure is a {@link KafkaException}. */
@Component
class TopicAdmin implements DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(TopicAdmin.class);

  private static final int TIMEOUT_MILLIS = 5_000;

  /** Stands for unlimited retention. */
  static final Duration FOREVER = Duration.ofDays(100 * 365L);

  private final Admin admin;

  TopicAdmin(KafkaAdmin kafka) {
    Map<String, Object> connection = new HashMap<>(kafka.getConfigurationProperties());
    connection.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
    connection.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
    this.admin = Admin.create(connection);
  }

  Optional<TopicDescription> find(String topic) {
    try {
      return await(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
          .findFirst();
    } catch (UnknownTopicOrPartitionException e) {
      return Optional.empty();
    }
  }

  /** Omits the topics that do not exist or that the service may not describe. */
  List<TopicPartition> partitions(List<String> topics) {
    Set<String> visible = await(admin.listTopics().names());
    List<String> existing = topics.stream().filter(visible::contains).toList();
    return await(admin.describeTopics(existing).allTopicNames()).values().stream()
        .flatMap(topic -> partitionsOf(topic).stream())
        .toList();
  }

  static List<TopicPartition> partitionsOf(TopicDescription topic) {
    return topic.partitions().stream()
        .map(each -> new TopicPartition(topic.name(), each.partition()))
        .toList();
  }

  void create(NewTopic topic) {
    await(admin.createTopics(List.of(topic)).all());
  }

  Duration retention(String name) {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
    Config config = await(admin.describeConfigs(List.of(topic)).all()).values().iterator().next();
    return duration(config, TopicConfig.RETENTION_MS_CONFIG);
  }

  /** Omits the topics whose settings Kafka does not return. One timeout covers all of them. */
  Map<String, Config> readableConfigs(Collection<String> names) {
    var topics = names.stream().map(it -> new ConfigResource(ConfigResource.Type.TOPIC, it));
    Map<String, Config> configs = new HashMap<>();
    for (var response : admin.describeConfigs(topics.toList()).values().entrySet()) {
      String topic = response.getKey().name();
      try {
        configs.put(topic, await(response.getValue()));
      } catch (KafkaException e) {
        log.info("Failed to read the settings of topic {}: {}", topic, e.toString());
      }
    }
    return configs;
  }

  static Duration duration(Config config, String setting) {
    Duration value = Duration.ofMillis(Long.parseLong(config.get(setting).value()));
    return value.isNegative() || value.compareTo(FOREVER) > 0 ? FOREVER : value;
  }

  Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec which) {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    await(
            admin
                .listOffsets(partitions.stream().collect(Collectors.toMap(p -> p, _ -> which)))
                .all())
        .forEach((partition, found) -> offsets.put(partition, found.offset()));
    return offsets;
  }

  /**
   * Where a group continues: at its committed offset, or the start of the log if that is higher.
   */
  Map<TopicPartition, Long> nextOffsets(
      Collection<TopicPartition> partitions, Map<TopicPartition, Long> committed) {
    Map<TopicPartition, Long> next = offsets(partitions, OffsetSpec.earliest());
    next.replaceAll((partition, start) -> Math.max(start, committed.getOrDefault(partition, 0L)));
    return next;
  }

  /** Omits the partitions for which the group has no offset. */
  Map<TopicPartition, Long> committed(String group) {
    return await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
        .entrySet()
        .stream()
        .filter(each -> each.getValue() != null)
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().offset()));
  }

  void commit(String group, TopicPartition partition, long offset) {
    await(
        admin
            .alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset)))
            .all());
  }

  /** The partitions that a live member of the group owns. */
  Set<TopicPartition> assigned(String group) {
    try {
      return await(admin.describeConsumerGroups(List.of(group)).all()).values().stream()
          .flatMap(description -> description.members().stream())
          .flatMap(member -> member.assignment().topicPartitions().stream())
          .collect(Collectors.toSet());
    } catch (GroupIdNotFoundException noConsumerHasJoined) {
      return Set.of();
    }
  }

  /** For checks that make their own requests. The caller must not close it. */
  Admin client() {
    return admin;
  }

  private static <T> T await(KafkaFuture<T> response) {
    try {
      return response.get(2L * TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException known ? known : new KafkaException(e.getCause());
    } catch (TimeoutException e) {
      throw new org.apache.kafka.common.errors.TimeoutException(e);
    } catch (InterruptedException e) {
      throw new InterruptException(e); // restores the interrupt flag
    }
  }

  @Override
  public void destroy() {
    admin.close(Duration.ofSeconds(1));
  }
}
