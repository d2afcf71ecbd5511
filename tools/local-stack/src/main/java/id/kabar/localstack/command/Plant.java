package id.kabar.localstack.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.localstack.history.Fact.TopicRecord;
import id.kabar.localstack.history.History;
import id.kabar.localstack.history.Topics;
import id.kabar.localstack.servers.ServerFailed;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "plant",
    description = "Writes into order.paid what no relay writes in a calm hour.")
final class Plant {

  @Command(description = "Every record once more, as a relay does that missed the broker's answer.")
  void repeats(
      @Mixin SiteOption on,
      @Option(
              names = "--since",
              required = true,
              description = "Those written since then: " + PointInTime.EXAMPLES + ".")
          Instant since) {
    try (Site site = on.site()) {
      String kafka = site.sources().kafka(); // asked once: a cluster's port is forwarded for it
      List<TopicRecord> all;
      try (Topics topics = new Topics(kafka)) {
        all = topics.records();
      }
      int count =
          write(
              kafka,
              all.stream()
                  .filter(it -> it.topic().equals(History.TOPIC))
                  .filter(it -> !it.timestamp().isBefore(since))
                  .map(it -> record(it.partition(), it.key(), it.headers(), it.value())));
      Terminal.say("%s records are in the topic once more.", count);
    }
  }

  @Command(
      description = {
        "Records that nobody can read: not JSON, empty, a field missing, of an unknown type.",
        "A header marks them, and `kabar check` takes them for no ghosts."
      })
  void poison(
      @Mixin SiteOption on,
      @Option(
              names = "--records",
              defaultValue = "4",
              description = "How many (${DEFAULT-VALUE}: one of each kind).")
          int count) {
    try (Site site = on.site()) {
      write(site.sources().kafka(), IntStream.range(0, count).mapToObj(Plant::unreadable));
      Terminal.say("%s unreadable records are in the topic.", count);
    }
  }

  private static ProducerRecord<String, String> unreadable(int number) {
    String event = UUID.randomUUID().toString();
    String value =
        switch (number % 4) {
          case 0 -> "this is no JSON";
          case 1 -> "";
          case 2 -> "{\"eventId\":\"%s\"}".formatted(event);
          default -> "{}"; // of a type that nobody knows
        };
    String type = "id.kabar.OrderPaid.v" + (number % 4 == 3 ? 99 : 1);
    return record(
        null,
        UUID.randomUUID().toString(),
        Map.of("ce_id", event, "ce_type", type, History.PLANTED, "poison"),
        value);
  }

  private static ProducerRecord<String, String> record(
      @Nullable Integer partition,
      @Nullable String key,
      Map<String, String> headers,
      @Nullable String value) {
    var record = new ProducerRecord<>(History.TOPIC, partition, key, value);
    headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
    return record;
  }

  /** Returns how many records there were, once Kafka has confirmed them. */
  private static int write(String kafka, Stream<ProducerRecord<String, String>> records) {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", kafka), new StringSerializer(), new StringSerializer())) {
      List<Future<RecordMetadata>> written = records.map(producer::send).toList();
      producer.flush();
      for (Future<RecordMetadata> each : written) {
        if (each.state() != Future.State.SUCCESS) {
          throw new ServerFailed("Kafka did not take the records: " + each.exceptionNow());
        }
      }
      return written.size();
    }
  }
}
