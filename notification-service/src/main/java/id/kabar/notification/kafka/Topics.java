package id.kabar.notification.kafka;

import id.kabar.notification.settings.NotificationSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Polls the state of the service's topics. outbox-relay creates the two event topics. */
@Component
public class Topics {

  private static final Logger log = LoggerFactory.getLogger(Topics.class);

  private final NotificationSettings.Topics names;
  private final TopicAdmin admin;
  private final KafkaListenerEndpointRegistry containers;
  private final DeadLetterTopic deadLetterTopic;
  private final TopicMonitor payments;
  private final TopicMonitor otherEvents;

  /** The failure of each topic's latest check. Only the first in a row is logged. */
  private final Map<String, KafkaException> failing = new ConcurrentHashMap<>();

  Topics(
      NotificationSettings settings,
      TopicAdmin admin,
      EventTopics records,
      KafkaListenerEndpointRegistry containers,
      OrderEventListener listener,
      DeadLetterTopic deadLetterTopic) {
    this.names = settings.topics();
    this.admin = admin;
    this.containers = containers;
    this.deadLetterTopic = deadLetterTopic;
    this.payments = new TopicMonitor(names.orderPaid(), admin, records, listener);
    this.otherEvents = new TopicMonitor(names.orderEvents(), admin, records, listener);
  }

  @Scheduled(fixedDelayString = "${notification.listener.check-interval:10s}")
  void poll() {
    check(names.orderPaid(), () -> payments.poll(container(OrderEventListener.PAYMENTS)));
    check(names.deadLetters(), deadLetterTopic::createIfAbsent);
    check(names.orderEvents(), () -> otherEvents.poll(container(OrderEventListener.OTHER_EVENTS)));
  }

  private void check(String topic, Runnable check) {
    try {
      check.run();
      failing.remove(topic);
    } catch (KafkaException e) {
      if (failing.put(topic, e) == null) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
        log.warn("Failed to check Kafka topic {}; retrying: {}", topic, cause.toString());
      }
    }
  }

  private MessageListenerContainer container(String id) {
    return Objects.requireNonNull(containers.getListenerContainer(id), id);
  }

  /** Whether the latest poll got no response. A rejection is a response. */
  public boolean areUnreachable() {
    return failing.get(names.orderPaid()) instanceof TimeoutException;
  }

  /** False while Kafka is unavailable or denies access. */
  boolean unreadIsKnown() {
    return payments.isKnown() && otherEvents.isKnown();
  }

  /** How long records have waited for this instance without any being read; zero if none waits. */
  Duration unread() {
    return max(payments.stalledFor(), otherEvents.stalledFor());
  }

  /**
   * Returns how long Kafka can redeliver an event.
   *
   * @throws KafkaException if the broker does not return the topics' configuration
   */
  public Duration retention() {
    Duration other =
        admin.find(names.orderEvents()).isEmpty()
            ? Duration.ZERO
            : admin.retention(names.orderEvents());
    return max(admin.retention(names.orderPaid()), other);
  }

  private static Duration max(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
