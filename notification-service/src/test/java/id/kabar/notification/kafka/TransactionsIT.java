package id.kabar.notification.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.MessageListenerContainer;

/** A transaction ends with a marker, whose offset no listener commits. */
@Tag("slow")
class TransactionsIT extends RunningService {

  private final String name = "transactions-" + UUID.randomUUID();
  private final UUID event = UUID.randomUUID();

  @AutoClose
  private final KafkaProducer<String, String> producer =
      new KafkaProducer<>(
          Map.of(
              "bootstrap.servers", TestKafka.shared().bootstrapServers(), "transactional.id", name),
          new StringSerializer(),
          new StringSerializer());

  @Autowired TopicAdmin admin;
  @Autowired Topics topics;
  @Autowired EventTopics eventTopics;
  @Autowired ConsumerFactory<?, ?> consumers;

  @Test
  void serviceReadsToTheEndOfATopicThatEndsWithAMarker() throws Exception {
    Instant start = Instant.now();
    var partition = new TopicPartition(settings.topics().orderPaid(), 0);
    long offset = write(partition, "committed");

    awaitSent(event);
    eventually()
        .until(
            () ->
                admin.committed(settings.listener().group()).getOrDefault(partition, 0L) > offset);
    eventually().during(Duration.ofSeconds(2)).until(topics::unread, Duration::isZero);

    List<Long> readAgain = new ArrayList<>();
    eventTopics.read(start, records -> records.forEach(each -> readAgain.add(each.offset())));
    assertThat(readAgain).contains(offset);
  }

  /** The record has the offset 0, and the group has no live consumer. */
  @ParameterizedTest
  @CsvSource({
    "read_uncommitted, committed, 1, false",
    "read_uncommitted, aborted,   1, false",
    "read_uncommitted, aborted,   0, true",
    "read_uncommitted, committed, 9, true",
    "read_committed,   aborted,   0, false",
    "read_committed,   open,      0, true"
  })
  void onlyAnUnreadRecordIsAStall(String isolation, String transaction, long next, boolean stalled)
      throws Exception {
    TestKafka.shared().createTopic(name, 1);
    var partition = new TopicPartition(name, 0);
    write(partition, transaction);
    admin.commit(name, partition, next);
    Map<String, Object> options = new HashMap<>(consumers.getConfigurationProperties());
    options.put("isolation.level", isolation);
    var records = new EventTopics(new DefaultKafkaConsumerFactory<>(options), settings);
    var monitor = new TopicMonitor(name, admin, records, mock());

    assertThat(isStalled(monitor)).isEqualTo(stalled);

    if (transaction.equals("open")) {
      producer.commitTransaction();
    } else {
      OrderPaidRecords.to(name).paid();
    }
    eventually().until(() -> isStalled(monitor));
  }

  private boolean isStalled(TopicMonitor monitor) {
    MessageListenerContainer stopped = mock();
    when(stopped.getGroupId()).thenReturn(name);
    for (int i = 0; i < 3; i++) {
      monitor.poll(stopped);
    }
    return monitor.stalledFor().isPositive();
  }

  /** Returns the record's offset once any marker follows it. */
  private long write(TopicPartition partition, String transaction) throws Exception {
    producer.initTransactions();
    producer.beginTransaction();
    String json = OrderPaidRecords.json(event, UUID.randomUUID());
    var record = new ProducerRecord<>(partition.topic(), 0, "key", json);
    record.headers().add("ce_type", "id.kabar.OrderPaid.v1".getBytes(UTF_8));
    long offset = producer.send(record).get().offset();
    switch (transaction) {
      case "committed" -> producer.commitTransaction();
      case "aborted" -> producer.abortTransaction();
      default -> {
        return offset;
      }
    }
    eventually()
        .until(
            () -> admin.offsets(List.of(partition), OffsetSpec.latest()).containsValue(offset + 2));
    return offset;
  }
}
