package id.kabar.notification.kafka;

import id.kabar.notification.settings.NotificationSettings;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicExistsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Creates the dead-letter topic whenever it is absent, and never changes it. A {@code NewTopic}
 * bean would add partitions to an existing topic.
 */
@Component
class DeadLetterTopic {

  private static final Logger log = LoggerFactory.getLogger(DeadLetterTopic.class);

  /** The broker's default would reject the dead letter of an event that only just fitted. */
  private static final String MAX_MESSAGE_BYTES = "2097152";

  private final TopicAdmin admin;
  private final NotificationSettings settings;

  DeadLetterTopic(TopicAdmin admin, NotificationSettings settings) {
    this.admin = admin;
    this.settings = settings;
  }

  /** Uses as many partitions as the payments' topic: a copy keeps the partition of its event. */
  void createIfAbsent() {
    NotificationSettings.Topics topics = settings.topics();
    if (admin.find(topics.deadLetters()).isEmpty()) {
      admin
          .find(topics.orderPaid())
          .ifPresent(events -> create(topics, events.partitions().size()));
    }
  }

  private void create(NotificationSettings.Topics topics, int partitions) {
    try {
      admin.create(
          new NewTopic(topics.deadLetters(), Optional.of(partitions), Optional.empty())
              .configs(
                  Map.of(
                      TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
                      MAX_MESSAGE_BYTES,
                      TopicConfig.RETENTION_MS_CONFIG,
                      Long.toString(topics.deadLetterRetention().toMillis()))));
      log.info("Created topic {} with {} partitions", topics.deadLetters(), partitions);
    } catch (TopicExistsException e) {
      log.debug("Another instance created the topic first", e);
    }
  }
}
