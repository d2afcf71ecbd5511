package id.kabar.benchmarks.simple;

import java.util.concurrent.ExecutionException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Every second, sends up to a hundred messages, and waits for each. */
@Component
class Relay {

  private final OutboxMessages outbox;
  private final KafkaTemplate<String, String> kafka;
  private final String topic;

  Relay(
      OutboxMessages outbox, KafkaTemplate<String, String> kafka, @Value("${TOPIC}") String topic) {
    this.outbox = outbox;
    this.kafka = kafka;
    this.topic = topic;
  }

  @Scheduled(fixedDelay = 1_000)
  @Transactional
  public void relay() throws ExecutionException, InterruptedException {
    for (OutboxMessage message : outbox.findTop100ByPublishedFalseOrderById()) {
      kafka.send(topic, message.orderId, message.payload).get();
      message.published = true;
    }
  }
}
