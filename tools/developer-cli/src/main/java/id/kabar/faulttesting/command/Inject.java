package id.kabar.faulttesting.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.faulttesting.chaos.DatabaseCopy;
import id.kabar.faulttesting.chaos.KilledShop;
import id.kabar.faulttesting.chaos.RecordLoss;
import id.kabar.faulttesting.history.Fact.TopicRecord;
import id.kabar.faulttesting.history.History;
import id.kabar.faulttesting.history.Sources;
import id.kabar.faulttesting.history.Topics;
import id.kabar.localstack.ShopDatabase.Row;
import id.kabar.localstack.command.LocalDeploymentOption;
import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.PointInTime;
import id.kabar.serviceclient.ServerFailed;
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
    name = "inject",
    description = "Inject bad records, data loss or a shop's faults into a test stack.")
public final class Inject {

  @Command(description = "Publish existing records again, as a relay does after a crash.")
  void duplicates(
      @Mixin LocalDeploymentOption on,
      @Option(
              names = "--since",
              required = true,
              description = "Published at or after this time: " + PointInTime.EXAMPLES + ".")
          Instant since) {
    try (LocalDeployment deployment = on.localDeployment()) {
      String kafka = deployment.kafka(); // asked once: a cluster's port is forwarded for it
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
      Terminal.info("Published %s duplicate records.", count);
    }
  }

  @Command(
      description = {
        "Publish records that the consumer cannot read.",
        "They rotate through invalid JSON, an empty value, a missing field and an unknown type. A header marks them as test records for `kabar check`."
      })
  void malformed(
      @Mixin LocalDeploymentOption on,
      @Option(
              names = "--records",
              defaultValue = "4",
              description = "Number of records (default: ${DEFAULT-VALUE}).")
          int count) {
    try (LocalDeployment deployment = on.localDeployment()) {
      write(deployment.kafka(), IntStream.range(0, count).mapToObj(Inject::unreadable));
      Terminal.info("Published %s malformed records.", count);
    }
  }

  @Command(
      name = "drop-records",
      description = "Delete all records of the event topics, read or not.")
  void dropRecords(@Mixin LocalDeploymentOption on, @Mixin Confirmation confirmation) {
    confirmation.require();
    try (LocalDeployment deployment = on.localDeployment()) {
      RecordLoss.dropAll(deployment.kafka());
      Terminal.info("Deleted all records of the event topics.");
    }
  }

  @Command(
      name = "copy-database",
      description = "Copy the notifications database for restore-database.")
  void copyDatabase(@Mixin LocalDeploymentOption on) {
    try (LocalDeployment deployment = on.localDeployment()) {
      new DatabaseCopy(Sources.of(deployment.endpoints())).take();
      Terminal.info("Copied the notifications database.");
    }
  }

  @Command(
      name = "restore-database",
      description = "Replace the notifications database with its older copy.")
  void restoreDatabase(@Mixin LocalDeploymentOption on, @Mixin Confirmation confirmation) {
    confirmation.require();
    try (LocalDeployment deployment = on.localDeployment()) {
      new DatabaseCopy(Sources.of(deployment.endpoints())).restore();
      Terminal.info("Replaced the notifications database with its copy.");
    }
  }

  @Command(
      name = "kill-shop",
      description =
          "Start a shop's process that commits payments to its outbox, then kill it with SIGKILL.")
  void killShop(
      @Mixin LocalDeploymentOption on,
      @Option(
              names = "--orders",
              defaultValue = "20",
              description = "Number of orders (default: ${DEFAULT-VALUE}).")
          int orders) {
    if (orders < 1 || orders > 10_000) {
      throw new IllegalArgumentException("--orders must be between 1 and 10000.");
    }
    try (LocalDeployment deployment = on.localDeployment()) {
      deployment.requireStub();
      List<Row> payments = Stream.generate(Row::testPayment).limit(orders).toList();
      long pid = new KilledShop(deployment.shopDatabase(), payments, List.of()).run();
      Terminal.info("Killed the shop (process %s) after it committed %s payments.", pid, orders);
    }
  }

  @Command(
      name = "block-shop-database",
      description = "Make the sample database shop reject order-service's connections.")
  void blockShopDatabase(@Mixin LocalDeploymentOption on) {
    try (LocalDeployment deployment = on.localDeployment()) {
      deployment.shopDatabase().block();
      Terminal.info(
          "The shop's database rejects order-service until `./kabar inject unblock-shop-database`.");
    }
  }

  @Command(name = "unblock-shop-database", description = "Revert block-shop-database.")
  void unblockShopDatabase(@Mixin LocalDeploymentOption on) {
    try (LocalDeployment deployment = on.localDeployment()) {
      deployment.shopDatabase().unblock();
      Terminal.info("The shop's database accepts order-service again.");
    }
  }

  /** Guards the faults that cannot be reverted. */
  static final class Confirmation {

    @Option(
        names = "--discard-data",
        description = "Confirm that data is deleted permanently. Required.")
    private boolean confirmed;

    void require() {
      if (!confirmed) {
        throw new IllegalArgumentException(
            "This command deletes data permanently. Confirm with --discard-data.");
      }
    }
  }

  private static ProducerRecord<String, String> unreadable(int number) {
    String event = UUID.randomUUID().toString();
    String value =
        switch (number % 4) {
          case 0 -> "this is no JSON";
          case 1 -> "";
          case 2 -> "{\"eventId\":\"%s\"}".formatted(event);
          default -> "{}"; // of an unknown type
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
          throw new ServerFailed("Failed to publish the records: " + each.exceptionNow());
        }
      }
      return written.size();
    }
  }
}
