package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

/** The limit relies on how Kafka's client continues after a deserializer has thrown. */
@Tag("slow")
class PollLimitIT {

  private static final int RECORDS = 30;
  private static final int PARTITIONS = 3;

  private final String topic = "polls-" + UUID.randomUUID();
  private final String servers = TestKafka.shared().bootstrapServers();

  @ParameterizedTest
  @CsvSource({
    // key, header, value, most records in a poll
    "1, 1, 1000, 30",
    "1, 1, 500000, 5",
    "1, 1, 3000000, 1",
    "3000000, 1, 1, 1",
    "1, 500000, 1, 5"
  })
  void pollEndsWhenItIsFullAndTheNextOneContinues(int key, int header, int value, int perPoll) {
    publish(key, header, value);
    List<Integer> polls = new ArrayList<>();
    List<String> positions = new ArrayList<>();
    var consumers =
        new DefaultKafkaConsumerFactory<byte[], byte[]>(
            Map.of(
                "bootstrap.servers",
                servers,
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                10,
                "key.deserializer",
                PollLimit.Counting.class,
                "value.deserializer",
                PollLimit.Counting.class));
    new PollLimit().customize(consumers);

    try (var consumer = consumers.createConsumer()) {
      consumer.assign(
          IntStream.range(0, PARTITIONS).mapToObj(it -> new TopicPartition(topic, it)).toList());
      await()
          .pollInSameThread()
          .pollInterval(Duration.ofMillis(1))
          .until(
              () -> {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(100));
                polls.add(records.count());
                records.forEach(it -> positions.add(it.partition() + "@" + it.offset()));
                return positions.size() >= RECORDS;
              });
    }

    assertThat(positions).hasSize(RECORDS).doesNotHaveDuplicates();
    assertThat(polls)
        .allMatch(it -> it <= perPoll)
        .anyMatch(it -> it >= Math.min(perPoll, RECORDS / PARTITIONS));
  }

  private void publish(int key, int header, int value) {
    TestKafka.shared().createTopic(topic, PARTITIONS);
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            servers,
            "compression.type",
            "zstd",
            "max.request.size",
            4_000_000);
    List<Future<?>> sent = new ArrayList<>();
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < RECORDS; i++) {
        var record = new ProducerRecord<>(topic, i % PARTITIONS, new byte[key], new byte[value]);
        record.headers().add("padding", new byte[header]);
        sent.add(producer.send(record));
      }
    }
    assertThat(sent).allSatisfy(Future::get);
  }
}
