package id.kabar.notification.kafka;

import id.kabar.notification.deadletter.DeadLetters;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.inbox.NewEmails;
import id.kabar.notification.sending.SendLoop;
import id.kabar.notification.store.DatabaseErrors;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.AbstractConsumerSeekAware;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/**
 * Moves each poll's events into the inbox before their offsets are committed, so a slow provider
 * never blocks a partition (K-4). If the database is unavailable, the poll is retried.
 */
@Component
class OrderEventListener extends AbstractConsumerSeekAware {

  static final String PAYMENTS = "order-paid";
  static final String OTHER_EVENTS = "order-events";

  private static final Logger log = LoggerFactory.getLogger(OrderEventListener.class);

  private final Inbox inbox;
  private final SendLoop sendLoop;
  private final NewEmails emails;
  private final DeadLetters deadLetters;
  private final ListenerFailures failures;
  private final ObservationRegistry observations;
  private final Set<String> rewinding = ConcurrentHashMap.newKeySet();
  private final Set<String> everAssigned = ConcurrentHashMap.newKeySet();
  private final Map<String, Long> batchStarts = new ConcurrentHashMap<>();

  OrderEventListener(
      Inbox inbox,
      SendLoop sendLoop,
      NewEmails emails,
      DeadLetters deadLetters,
      ListenerFailures failures,
      ObservationRegistry observations,
      MeterRegistry meters) {
    this.inbox = inbox;
    this.sendLoop = sendLoop;
    this.emails = emails;
    this.deadLetters = deadLetters;
    this.failures = failures;
    this.observations = observations;
    TimeGauge.builder(
            "notification.in_hand",
            this,
            TimeUnit.NANOSECONDS,
            it ->
                it.batchStarts.values().stream()
                    .mapToLong(start -> System.nanoTime() - start)
                    .max()
                    .orElse(0))
        .description("How long the current poll has been waiting to be stored in the inbox")
        .register(meters);
  }

  @KafkaListener(
      id = PAYMENTS,
      clientIdPrefix = "notification-service-order-paid",
      topics = "${notification.topics.order-paid:order.paid}",
      groupId = "${notification.listener.group:notification-service}",
      concurrency = "${notification.listener.concurrency:1}",
      batch = "true")
  void onPayments(List<ConsumerRecord<byte[], byte @Nullable []>> records) {
    consume(PAYMENTS, records);
  }

  /** In a group of its own, so that a missing permission for this topic does not stop receipts. */
  @KafkaListener(
      id = OTHER_EVENTS,
      clientIdPrefix = "notification-service-order-events",
      topics = "${notification.topics.order-events:order.events}",
      groupId = "${notification.listener.group:notification-service}-events",
      concurrency = "${notification.listener.concurrency:1}",
      batch = "true")
  void onOtherEvents(List<ConsumerRecord<byte[], byte @Nullable []>> records) {
    consume(OTHER_EVENTS, records);
  }

  private void consume(String listener, List<ConsumerRecord<byte[], byte @Nullable []>> records) {
    batchStarts.put(listener, System.nanoTime());
    try {
      Observation.createNotStarted(
              "spring.kafka.listener", observations) // Spring observes no batches
          .lowCardinalityKeyValue("spring.kafka.listener.id", listener)
          .observe(() -> enqueue(records));
      batchStarts.remove(listener);
      failures.storing(listener).onSuccess();
    } catch (DataAccessException | TransactionException e) {
      failures.storing(listener).onFailure(e);
      log.warn(
          "Failed to store {} events; retrying: {}", records.size(), DatabaseErrors.describe(e));
      throw e;
    }
  }

  private void enqueue(List<ConsumerRecord<byte[], byte @Nullable []>> records) {
    List<NewEmail> batch =
        emails.of(records, (record, e) -> deadLetters.addUnreadable(record, e.reason()));
    if (!batch.isEmpty() && inbox.enqueue(batch) > 0) {
      sendLoop.wakeUp();
    }
  }

  /**
   * Reads a recreated topic from the beginning, including partitions that are assigned later.
   * Kafka's client would continue at the old topic's offsets.
   */
  void startRewinding(String topic) {
    rewinding.add(topic);
    getCallbacksAndTopics()
        .forEach((callback, partitions) -> rewind(callback, partitions, Set.of(topic)));
  }

  void stopRewinding(String topic) {
    rewinding.remove(topic);
  }

  /** Whether this process has ever owned a partition of the topic. */
  boolean wasAssigned(String topic) {
    return everAssigned.contains(topic);
  }

  @Override
  public void onPartitionsAssigned(
      Map<TopicPartition, Long> assignments, ConsumerSeekCallback callback) {
    super.onPartitionsAssigned(assignments, callback);
    assignments.keySet().forEach(partition -> everAssigned.add(partition.topic()));
    rewind(callback, assignments.keySet(), rewinding);
  }

  private static void rewind(
      ConsumerSeekCallback callback, Collection<TopicPartition> partitions, Set<String> topics) {
    for (TopicPartition partition : List.copyOf(partitions)) {
      if (topics.contains(partition.topic())) {
        callback.seekToBeginning(partition.topic(), partition.partition());
      }
    }
  }
}
