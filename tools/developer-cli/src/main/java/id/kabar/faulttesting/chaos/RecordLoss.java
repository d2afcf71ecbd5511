package id.kabar.faulttesting.chaos;

import static java.util.stream.Collectors.toMap;

import id.kabar.faulttesting.history.Topics;
import id.kabar.serviceclient.ServerFailed;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Deletes the records of the event topics, as expired retention or lost storage would. */
public final class RecordLoss {

  private static final Set<String> EVENT_TOPICS = Set.of("order.paid", "order.events");

  private RecordLoss() {}

  /** Deletes all records, whether or not they were read. Offsets continue where they were. */
  public static void dropAll(String bootstrapServers) {
    try (Topics topics = new Topics(bootstrapServers);
        Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
      Map<TopicPartition, RecordsToDelete> records =
          topics.ends().entrySet().stream()
              .filter(end -> EVENT_TOPICS.contains(end.getKey().topic()))
              .collect(
                  toMap(Map.Entry::getKey, end -> RecordsToDelete.beforeOffset(end.getValue())));
      admin.deleteRecords(records).all().toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException | KafkaException e) {
      throw new ServerFailed("Failed to delete Kafka records: " + e.getMessage(), e);
    }
  }
}
