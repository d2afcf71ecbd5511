package id.kabar.notification.kafka;

import static java.util.stream.Collectors.toMap;

import id.kabar.notification.settings.NotificationSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.stereotype.Component;

/** Reads the event topics again, without moving the offsets of the service's consumers. */
@Component
class EventTopics {

  private static final Logger log = LoggerFactory.getLogger(EventTopics.class);

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** Receives the records of one poll. */
  interface Reader {
    void accept(List<ConsumerRecord<byte[], byte @Nullable []>> records);
  }

  private final ConsumerFactory<byte[], byte @Nullable []> consumers;
  private final NotificationSettings settings;

  EventTopics(ConsumerFactory<byte[], byte @Nullable []> consumers, NotificationSettings settings) {
    this.consumers = consumers;
    this.settings = settings;
  }

  /**
   * Reads every record from a time until now.
   *
   * @throws org.apache.kafka.common.KafkaException if some could not be read
   */
  void read(Instant from, Reader reader) {
    for (String topic : List.of(settings.topics().orderPaid(), settings.topics().orderEvents())) {
      try (var consumer = open("-restore")) {
        Map<TopicPartition, Long> ends = seek(consumer, topic, from);
        for (var records = next(consumer, ends);
            !records.isEmpty();
            records = next(consumer, ends)) {
          reader.accept(records);
        }
      } catch (TopicAuthorizationException e) {
        // A missing permission must not suspend the emails of the other topic permanently.
        log.warn("Skipped topic {} in the search for lost events: {}", topic, e.getMessage());
      }
    }
  }

  /**
   * Whether a record waits between these offsets. Transaction markers do not count, nor do aborted
   * records with {@code read_committed}.
   *
   * @throws org.apache.kafka.common.KafkaException if the partitions could not be read
   */
  boolean hasRecords(Map<TopicPartition, Long> from, Map<TopicPartition, Long> ends) {
    try (var consumer = open("-check")) {
      consumer.assign(from.keySet());
      if (!consumer.endOffsets(from.keySet(), TIMEOUT).equals(ends)) {
        return true; // with read_committed, an open transaction withholds all that follows it
      }
      // A restored log can end before the offset. The listener then starts at its beginning.
      from.forEach(
          (partition, offset) ->
              consumer.seek(partition, offset > ends.getOrDefault(partition, 0L) ? 0 : offset));
      return !next(consumer, ends).isEmpty();
    }
  }

  private Consumer<byte[], byte @Nullable []> open(String clientIdSuffix) {
    var options = new Properties();
    options.setProperty(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
    options.setProperty(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, "100");
    return consumers.createConsumer(settings.listener().group(), null, clientIdSuffix, options);
  }

  /** Returns the end offsets of the partitions that have records since that time. */
  private static Map<TopicPartition, Long> seek(
      Consumer<?, ?> consumer, String topic, Instant from) {
    Map<TopicPartition, Long> times =
        consumer.partitionsFor(topic, TIMEOUT).stream()
            .collect(
                toMap(
                    each -> new TopicPartition(topic, each.partition()),
                    _ -> Math.max(0, from.toEpochMilli())));
    Map<TopicPartition, Long> starts = new HashMap<>();
    consumer
        .offsetsForTimes(times, TIMEOUT)
        .forEach(
            (partition, first) -> {
              if (first != null) {
                starts.put(partition, first.offset());
              }
            });
    consumer.assign(starts.keySet());
    starts.forEach(consumer::seek);
    return consumer.endOffsets(starts.keySet(), TIMEOUT);
  }

  /** Returns the next records, or none once the consumer has reached these ends. */
  private static List<ConsumerRecord<byte[], byte @Nullable []>> next(
      Consumer<byte[], byte @Nullable []> consumer, Map<TopicPartition, Long> ends) {
    long start = System.nanoTime();
    while (ends.entrySet().stream()
        .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
      var records = consumer.poll(Duration.ofMillis(200));
      if (!records.isEmpty()) {
        return StreamSupport.stream(records.spliterator(), false).toList();
      }
      if (System.nanoTime() - start > TIMEOUT.toNanos()) {
        throw new TimeoutException("Kafka did not return the records of " + ends.keySet());
      }
    }
    return List.of();
  }
}
