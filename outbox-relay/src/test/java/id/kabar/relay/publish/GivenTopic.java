package id.kabar.relay.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.kafka.core.KafkaAdmin;

/** A topic of its own on the shared broker, and all that is in it. */
public final class GivenTopic {

  private final String name;

  private GivenTopic(String name) {
    this.name = name;
  }

  public static GivenTopic fresh() {
    GivenTopic topic = absent();
    TestKafka.shared().createTopic(topic.name, 3);
    return topic;
  }

  /** It wants a second replica, and there is no other broker: every send waits. */
  static GivenTopic thatConfirmsNothing() {
    return with("min.insync.replicas", "2");
  }

  /** Has the setting from the start, whereas the broker applies a change asynchronously. */
  static GivenTopic with(String setting, String value) {
    GivenTopic topic = absent();
    TestKafka.shared().createTopic(topic.name, 3, Map.of(setting, value));
    return topic;
  }

  public static GivenTopic absent() {
    return new GivenTopic("topic-" + UUID.randomUUID());
  }

  public String name() {
    return name;
  }

  /** A record by what it says of itself. */
  public record Message(
      String key, UUID id, String value, Map<String, String> headers, int partition) {}

  /** Everything in the topic at this moment; the order within a key is the order in Kafka. */
  public List<Message> messages() {
    // Closing a consumer waits for its last fetch, by default for half a second.
    Map<String, Object> config =
        Map.of("bootstrap.servers", servers(), "max.poll.records", 5000, "fetch.max.wait.ms", 10);
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(name).stream()
              .map(p -> new TopicPartition(name, p.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      List<Message> messages = new ArrayList<>();
      while (ends.entrySet().stream().anyMatch(e -> consumer.position(e.getKey()) < e.getValue())) {
        consumer.poll(Duration.ofMillis(100)).forEach(record -> messages.add(message(record)));
      }
      return messages;
    }
  }

  private static Message message(ConsumerRecord<String, String> record) {
    Map<String, String> headers = new HashMap<>();
    record.headers().forEach(h -> headers.put(h.key(), new String(h.value(), UTF_8)));
    UUID id = UUID.fromString(headers.get("ce_id"));
    return new Message(record.key(), id, record.value(), headers, record.partition());
  }

  public List<UUID> ids() {
    return messages().stream().map(Message::id).toList();
  }

  /** The ids of each key in the order of their first arrival: what a deduplicating reader sees. */
  public static Map<String, List<UUID>> firstArrivals(List<Message> messages) {
    Map<String, List<UUID>> byKey = new LinkedHashMap<>();
    Set<UUID> seen = new HashSet<>();
    for (Message message : messages) {
      if (seen.add(message.id())) {
        byKey.computeIfAbsent(message.key(), key -> new ArrayList<>()).add(message.id());
      }
    }
    return byKey;
  }

  void delete() {
    admin().deleteTopics(name);
  }

  int partitions() {
    return admin().describeTopics(name).get(name).partitions().size();
  }

  void addPartitions(int total) {
    admin().createOrModifyTopics(new NewTopic(name, Optional.of(total), Optional.empty()));
  }

  void configure(String setting, String value) {
    admin()
        .createOrModifyTopics(
            new NewTopic(name, Optional.empty(), Optional.empty()).configs(Map.of(setting, value)));
  }

  private static KafkaAdmin admin() {
    KafkaAdmin admin = new KafkaAdmin(Map.of("bootstrap.servers", servers()));
    admin.setModifyTopicConfigs(true);
    return admin;
  }

  private static String servers() {
    return TestKafka.shared().bootstrapServers();
  }
}
