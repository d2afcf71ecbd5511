package id.kabar.faulttesting.history;

import id.kabar.faulttesting.history.Fact.TopicRecord;
import id.kabar.localstack.TopicReader;
import id.kabar.serviceclient.ServerFailed;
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
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** The records of a broker and the progress of its consumers, read-only. Not thread-safe. */
public final class Topics implements AutoCloseable {

  private final Admin admin;
  private final TopicReader reader;

  public Topics(String bootstrapServers) {
    admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers));
    reader = new TopicReader(bootstrapServers);
  }

  /** See {@link TopicReader#ends}. */
  public Map<TopicPartition, Long> ends() {
    return reader.ends();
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
    return reader.beginnings();
  }

  /** All records of all topics. */
  public List<TopicRecord> records() {
    return records(beginnings());
  }

  /** See {@link TopicReader#records}. */
  public List<TopicRecord> records(Map<TopicPartition, Long> from) {
    return new ArrayList<>(reader.records(from).stream().map(Topics::read).toList());
  }

  @Override
  public void close() {
    reader.close();
    admin.close();
  }

  private static TopicRecord read(ConsumerRecord<String, String> record) {
    return new TopicRecord(
        record.topic(),
        record.partition(),
        record.offset(),
        Instant.ofEpochMilli(record.timestamp()),
        record.key(),
        TopicReader.headers(record),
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
