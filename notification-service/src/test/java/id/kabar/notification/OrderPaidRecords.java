package id.kabar.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Writes events as the relay does, and reads topics. */
public final class OrderPaidRecords {

  public static final String ADDRESS = "siti.rahayu@pelanggan.example";

  private static final KafkaProducer<byte[], byte[]> PRODUCER =
      new KafkaProducer<>(
          Map.of(
              "bootstrap.servers",
              TestKafka.shared().bootstrapServers(),
              "acks",
              "all",
              "max.block.ms",
              20_000),
          new ByteArraySerializer(),
          new ByteArraySerializer());

  private final String topic;

  private OrderPaidRecords(String topic) {
    this.topic = topic;
  }

  public static OrderPaidRecords to(String topic) {
    return new OrderPaidRecords(topic);
  }

  /** Pays a new order; returns the event's id. */
  public UUID paid() {
    UUID event = UUID.randomUUID();
    paid(event, UUID.randomUUID());
    return event;
  }

  public void paid(UUID event, UUID order) {
    value(order.toString(), json(event, order), "id.kabar.OrderPaid.v1");
  }

  /** Returns the event's id. */
  public UUID paidBy(String address, UUID order) {
    UUID event = UUID.randomUUID();
    value(order.toString(), json(event, order).replace(ADDRESS, address), "id.kabar.OrderPaid.v1");
    return event;
  }

  public static String json(UUID event, UUID order) {
    return """
        {"eventId":"%s","orderId":"%s","customerEmail":"%s","totalAmount":15000000,\
        "currency":"IDR","paidAt":"2026-11-30T10:15:30.123456Z"}"""
        .formatted(event, order, ADDRESS);
  }

  public void value(String key, String value, String type) {
    value(null, key, value, type);
  }

  /** Puts a record on a given partition. */
  public void value(Integer partition, String key, String value, String type) {
    send(partition, key, value, type == null ? Map.of() : Map.of("ce_type", type));
  }

  /** A dead letter from an outage, as the early 0.1.0 build or an operator writes it. */
  public void letter(UUID event, String value) {
    send(
        null,
        UUID.randomUUID().toString(),
        value,
        Map.of(
            "ce_type", "id.kabar.OrderPaid.v1",
            "dead-letter-event-id", event.toString(),
            "dead-letter-cause", "PROVIDER_UNAVAILABLE"));
  }

  public void send(Integer partition, String key, String value, Map<String, String> headers) {
    byte[] bytes = value == null ? null : value.getBytes(UTF_8);
    var record = new ProducerRecord<>(topic, partition, key.getBytes(UTF_8), bytes);
    headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
    record.headers().add("ce_source", "/order-service".getBytes(UTF_8));
    try {
      PRODUCER.send(record).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  public static String header(ConsumerRecord<byte[], byte[]> record, String name) {
    return new String(record.headers().lastHeader(name).value(), UTF_8);
  }

  /** Reads what a topic holds of an event right now. */
  public List<ConsumerRecord<byte[], byte[]>> of(UUID event) {
    return all().stream()
        .filter(record -> record.value() != null)
        .filter(record -> new String(record.value(), UTF_8).contains(event.toString()))
        .toList();
  }

  /** Reads everything that is in a topic right now. */
  public List<ConsumerRecord<byte[], byte[]>> all() {
    try (var consumer =
        new KafkaConsumer<>(
            Map.<String, Object>of(
                "bootstrap.servers",
                TestKafka.shared().bootstrapServers(),
                "fetch.max.wait.ms",
                10), // close() waits for the last fetch, which finds nothing
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      Collection<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream()
              .map(p -> new TopicPartition(topic, p.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
      while (partitions.stream().anyMatch(p -> consumer.position(p) < ends.get(p))) {
        consumer.poll(Duration.ofMillis(200)).forEach(records::add);
      }
      return records;
    }
  }
}
