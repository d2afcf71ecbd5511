package id.kabar.notification.diagnostics;

import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import id.kabar.notification.settings.NotificationSettings;
import id.kabar.operators.diagnostics.DatabaseDiagnostic;
import id.kabar.operators.diagnostics.DiagnosticsController;
import id.kabar.operators.diagnostics.TopicDiagnostic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.acl.AclOperation;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.core.KafkaAdmin;

/** Adds {@code GET /diagnostics} and the checks of the database and the topics. */
@Configuration(proxyBeanMethods = false)
@Import({DiagnosticsController.class, DatabaseDiagnostic.class})
class Diagnostics {

  private static final int KAFKA_TIMEOUT_MILLIS = 10_000;

  @Bean
  TopicDiagnostic topicDiagnostic(
      KafkaAdmin kafka,
      NotificationSettings settings,
      @Value("${notification.dead-letters.group}") String deadLetterGroup) {
    Map<String, Object> connection = new HashMap<>(kafka.getConfigurationProperties());
    connection.put(AdminClientConfig.CLIENT_ID_CONFIG, "notification-service-diagnostics");
    connection.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, KAFKA_TIMEOUT_MILLIS);
    connection.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, KAFKA_TIMEOUT_MILLIS);
    Map<String, Set<AclOperation>> topics = new HashMap<>();
    topics.put(settings.topics().orderPaid(), Set.of(READ, DESCRIBE_CONFIGS));
    topics.put(settings.topics().orderEvents(), Set.of(READ, DESCRIBE_CONFIGS));
    topics.put(settings.topics().deadLetters(), Set.of(READ, WRITE));
    String group = settings.listener().group();
    return new TopicDiagnostic(
        () -> Admin.create(connection), topics, List.of(group, group + "-events", deadLetterGroup));
  }
}
