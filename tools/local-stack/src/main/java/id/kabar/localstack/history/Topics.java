package id.kabar.localstack.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;

import id.kabar.localstack.history.Fact.TopicRecord;
import id.kabar.localstack.servers.ServerFailed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * The topics of a broker and how far their consumers are. Looking leaves no trace. For one thread
 * at a time.
 */
public final class Topics implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Admin admin;
  private final KafkaConsumer<String, String> consumer;

  public Topics(String bootstrapServers) {
    Map<String, Object> broker = Map.of("bootstrap.servers", bootstrapServers);
    Map<String, Object> reading = new HashMap<>(broker);
    reading.put("auto.offset.reset", "earliest"); // for offsets that retention has deleted
    reading.put("allow.auto.create.topics", false);
    // A consumer that closes waits for its last fetch, which at a topic's end lasts so long.
    reading.put("fetch.max.wait.ms", 20);
    admin = Admin.create(broker);
    consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer());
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

  /** The next offset that the consumers of each partition read; of several groups, the highest. */
  public Map<TopicPartition, Long> progress() {
    Map<TopicPartition, Long> progress = new HashMap<>();
    for (GroupListing group :
        await(admin.listGroups(ListGroupsOptions.forConsumerGroups()).all())) {
      if (group.groupId().endsWith("-ledger")) {
        continue; // holds reconciliation's checkpoint, not a consumer offset
      }
      await(admin.listConsumerGroupOffsets(group.groupId()).partitionsToOffsetAndMetadata())
          .forEach(
              (partition, offset) -> {
                if (offset != null) { // null where the group has never committed
                  progress.merge(partition, offset.offset(), Math::max);
                }
              });
    }
    // A consumer skips deleted records without committing an offset.
    beginnings().entrySet().stream()
        .filter(start -> start.getValue() > 0)
        .forEach(start -> progress.merge(start.getKey(), start.getValue(), Math::max));
    return progress;
  }

  /** The first offset of each partition that Kafka has not deleted. */
  Map<TopicPartition, Long> beginnings() {
    return new HashMap<>(consumer.beginningOffsets(ends().keySet()));
  }

  /** All records of all topics. */
  public List<TopicRecord> records() {
    return records(beginnings());
  }

  /**
   * The records of these partitions from these offsets to their ends, by topic and partition.
   *
   * @param from moved on to where the next call begins
   */
  public List<TopicRecord> records(Map<TopicPartition, Long> from) {
    consumer.assign(from.keySet());
    from.forEach(consumer::seek);
    Map<TopicPartition, Long> ends = consumer.endOffsets(from.keySet());
    List<TopicRecord> records = new ArrayList<>();
    long begun = System.nanoTime();
    while (ends.entrySet().stream()
        .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
      if (System.nanoTime() - begun > TIMEOUT.toNanos()) {
        throw new ServerFailed("Timed out reading the topics up to these offsets: " + ends);
      }
      consumer.poll(Duration.ofMillis(200)).forEach(record -> records.add(read(record)));
    }
    from.replaceAll((partition, _) -> consumer.position(partition));
    records.sort(
        comparing(TopicRecord::topic)
            .thenComparingInt(TopicRecord::partition)
            .thenComparingLong(TopicRecord::offset));
    return records;
  }

  @Override
  public void close() {
    consumer.close();
    admin.close();
  }

  private static TopicRecord read(ConsumerRecord<String, String> record) {
    Map<String, String> headers = new HashMap<>();
    for (Header header : record.headers()) {
      headers.put(header.key(), header.value() == null ? "" : new String(header.value(), UTF_8));
    }
    return new TopicRecord(
        record.topic(),
        record.partition(),
        record.offset(),
        Instant.ofEpochMilli(record.timestamp()),
        record.key(),
        headers,
        record.value());
  }

  private static <T> T await(KafkaFuture<T> response) {
    try {
      return response.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new ServerFailed("Request to Kafka failed: " + e.getCause(), e);
    }
  }
}
