package id.kabar.notification.kafka;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_DELETE;
import static org.apache.kafka.common.config.TopicConfig.RETENTION_MS_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.SEGMENT_MS_CONFIG;

import id.kabar.notification.settings.NotificationSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.springframework.stereotype.Component;

/** Determines how long the records that the service's topics have now can remain in Kafka. */
@Component
public class TopicRetentions {

  /** Kafka deletes only whole segments, and by default closes one after this time. */
  private static final Duration DEFAULT_SEGMENT_TIME = Duration.ofDays(7);

  /** A broker that only implements Kafka's protocol may lack some of these. */
  private static final List<String> SETTINGS =
      List.of(RETENTION_MS_CONFIG, SEGMENT_MS_CONFIG, CLEANUP_POLICY_CONFIG);

  /** What is known about a topic's retention. */
  public enum Basis {
    CHECKED,
    /** Kafka did not return the topic's settings, so those of the service apply. */
    ASSUMED,
    UNLIMITED
  }

  /** The maximum age of a record, which is 100 years if the retention is unlimited. */
  public record MaximumAge(Duration value, Basis basis) {}

  private final TopicAdmin admin;
  private final NotificationSettings.Topics topics;

  TopicRetentions(TopicAdmin admin, NotificationSettings settings) {
    this.admin = admin;
    this.topics = settings.topics();
  }

  /** Also returns every topic while Kafka is unavailable, which must not fail an erasure. */
  public Map<String, MaximumAge> byTopic() {
    Map<String, MaximumAge> ages = new LinkedHashMap<>();
    ages.put(topics.orderPaid(), assumed(topics.retention()));
    ages.put(topics.orderEvents(), assumed(topics.retention()));
    ages.put(topics.deadLetters(), assumed(topics.deadLetterRetention()));
    admin
        .readableConfigs(ages.keySet())
        .forEach(
            (topic, config) -> {
              if (SETTINGS.stream().allMatch(name -> config.get(name) != null)) {
                ages.put(topic, of(config));
              }
            });
    return ages;
  }

  private static MaximumAge assumed(Duration retention) {
    return new MaximumAge(retention.plus(DEFAULT_SEGMENT_TIME), Basis.ASSUMED);
  }

  private static MaximumAge of(Config config) {
    Duration age =
        TopicAdmin.duration(config, RETENTION_MS_CONFIG)
            .plus(TopicAdmin.duration(config, SEGMENT_MS_CONFIG));
    String policy = config.get(CLEANUP_POLICY_CONFIG).value();
    return age.compareTo(TopicAdmin.FOREVER) < 0 && policy.contains(CLEANUP_POLICY_DELETE)
        ? new MaximumAge(age, Basis.CHECKED)
        : new MaximumAge(TopicAdmin.FOREVER, Basis.UNLIMITED);
  }
}
