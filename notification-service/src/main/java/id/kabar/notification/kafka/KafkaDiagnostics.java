package id.kabar.notification.kafka;

import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import id.kabar.notification.settings.NotificationSettings;
import id.kabar.operators.diagnostics.TopicDiagnostic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The check of the service's topics and groups in {@code kabar doctor}. */
@Configuration(proxyBeanMethods = false)
class KafkaDiagnostics {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Bean
  TopicDiagnostic topicDiagnostic(
      TopicAdmin admin,
      NotificationSettings settings,
      @Value("${notification.dead-letters.group}") String deadLetterGroup) {
    Map<String, Set<AclOperation>> topics = new HashMap<>();
    topics.put(settings.topics().orderPaid(), Set.of(READ, DESCRIBE_CONFIGS));
    topics.put(settings.topics().orderEvents(), Set.of(READ, DESCRIBE_CONFIGS));
    topics.put(settings.topics().deadLetters(), Set.of(READ, WRITE));
    String group = settings.listener().group();
    return new TopicDiagnostic(
        admin.client(), TIMEOUT, topics, List.of(group, group + "-events", deadLetterGroup));
  }
}
