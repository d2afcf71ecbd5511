package id.kabar.notification.consumer;

import id.kabar.notification.deadletter.Letters;
import id.kabar.notification.delivery.Sender;
import id.kabar.notification.event.OrderPaid.UnreadableRecord;
import id.kabar.notification.store.Batch;
import id.kabar.notification.store.NewEmail;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

/**
 * No event holds its partition up, however slow or dead the provider (K-4): all events of a poll go
 * into the inbox, and their offsets are committed afterwards. Only our own database can hold a
 * partition up: the poll's events come again until it is back.
 */
@Component
class OrderPaidListener extends AbstractConsumerSeekAware {

  static final String ID = "order-paid";

  private static final Logger log = LoggerFactory.getLogger(OrderPaidListener.class);

  private final Sender sender;
  private final NewEmails emails;
  private final Letters letters;
  private final ObservationRegistry observations;
  private volatile long begun;
  private volatile boolean fromTheBeginning;

  OrderPaidListener(
      Sender sender,
      NewEmails emails,
      Letters letters,
      ObservationRegistry observations,
      MeterRegistry meters) {
    this.sender = sender;
    this.emails = emails;
    this.letters = letters;
    this.observations = observations;
    TimeGauge.builder(
            "notification.in_hand",
            this,
            TimeUnit.NANOSECONDS,
            it -> it.begun == 0 ? 0 : System.nanoTime() - it.begun)
        .description("How long the events of one poll have been on their way into the inbox")
        .register(meters);
  }

  @KafkaListener(
      id = ID,
      clientIdPrefix = "notification-service-order-paid",
      topics = "${notification.topics.order-paid:order.paid}",
      groupId = "${notification.listener.group:notification-service}",
      concurrency = "${notification.listener.concurrency:1}",
      batch = "true")
  void on(List<ConsumerRecord<byte[], byte @Nullable []>> records) {
    begun = System.nanoTime();
    try {
      // of its own, as Spring observes no batches
      Observation.createNotStarted("spring.kafka.listener", observations)
          .lowCardinalityKeyValue("spring.kafka.listener.id", ID)
          .observe(() -> take(records));
      begun = 0;
    } catch (DataAccessException e) {
      log.warn("{} events wait for the database: {}", records.size(), e.getClass().getSimpleName());
      throw e;
    }
  }

  private void take(List<ConsumerRecord<byte[], byte @Nullable []>> records) {
    List<NewEmail> arrivals = new ArrayList<>(records.size());
    for (ConsumerRecord<byte[], byte @Nullable []> record : records) {
      try {
        arrivals.addAll(emails.of(record));
      } catch (UnreadableRecord e) {
        letters.keep(record, e);
      }
    }
    if (!arrivals.isEmpty()) {
      sender.take(new Batch(arrivals));
    }
  }

  /**
   * Reads a topic that was made anew from its beginning: Kafka's client would go on where it was in
   * the old one. What it gave to other instances is read again by them; the inbox knows its events.
   */
  void readFromTheBeginning(boolean whole) {
    fromTheBeginning = whole;
    if (whole) {
      seekToBeginning();
    }
  }

  @Override
  public void onPartitionsAssigned(
      Map<TopicPartition, Long> assignments, ConsumerSeekCallback callback) {
    super.onPartitionsAssigned(assignments, callback);
    if (fromTheBeginning) {
      callback.seekToBeginning(assignments.keySet());
    }
  }
}
