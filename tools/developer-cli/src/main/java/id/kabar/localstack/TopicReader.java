package id.kabar.localstack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;

import id.kabar.serviceclient.ServerFailed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads topics without joining a consumer group or committing offsets. Not thread-safe. */
public final class TopicReader implements AutoCloseable {

  public static final String PAYMENTS_TOPIC = "order.paid";

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final KafkaConsumer<String, String> consumer;

  public TopicReader(String bootstrapServers) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", bootstrapServers);
    settings.put("auto.offset.reset", "earliest"); // for offsets that retention has deleted
    settings.put("allow.auto.create.topics", false);
    // A consumer that closes waits for its last fetch, which at a topic's end lasts this long.
    settings.put("fetch.max.wait.ms", 20);
    consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  /** The first offset of each partition that Kafka has not deleted. */
  public Map<TopicPartition, Long> beginnings() {
    return new HashMap<>(consumer.beginningOffsets(ends().keySet()));
  }

  /** The offset the next record of each partition will get; Kafka's own topics are left out. */
  public Map<TopicPartition, Long> ends() {
    List<TopicPartition> partitions =
        consumer.listTopics().values().stream()
            .flatMap(List::stream)
            .filter(it -> !it.topic().startsWith("__"))
            .map(it -> new TopicPartition(it.topic(), it.partition()))
            .toList();
    return new HashMap<>(consumer.endOffsets(partitions));
  }

  /**
   * The records of these partitions from these offsets to their ends, by topic and partition.
   *
   * @param from advanced to where the next call begins
   */
  public List<ConsumerRecord<String, String>> records(Map<TopicPartition, Long> from) {
    consumer.assign(from.keySet());
    from.forEach(consumer::seek);
    Map<TopicPartition, Long> ends = consumer.endOffsets(from.keySet());
    List<ConsumerRecord<String, String>> records = new ArrayList<>();
    long begun = System.nanoTime();
    while (ends.entrySet().stream()
        .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
      if (System.nanoTime() - begun > TIMEOUT.toNanos()) {
        throw new ServerFailed("Timed out reading the topics up to these offsets: " + ends);
      }
      consumer.poll(Duration.ofMillis(200)).forEach(records::add);
    }
    from.replaceAll((partition, _) -> consumer.position(partition));
    records.sort(
        comparing(ConsumerRecord<String, String>::topic)
            .thenComparingInt(ConsumerRecord::partition)
            .thenComparingLong(ConsumerRecord::offset));
    return records;
  }

  /** The headers as text; of duplicate names, the last. */
  public static Map<String, String> headers(ConsumerRecord<String, String> record) {
    Map<String, String> headers = new HashMap<>();
    for (Header header : record.headers()) {
      headers.put(header.key(), header.value() == null ? "" : new String(header.value(), UTF_8));
    }
    return headers;
  }

  @Override
  public void close() {
    consumer.close();
  }
}
