package id.kabar.relay.monitoring;

import id.kabar.operators.diagnostics.DiagnosticsController;
import id.kabar.operators.diagnostics.TopicDiagnostic;
import id.kabar.relay.RelaySettings;
import id.kabar.relay.publish.KafkaClients;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Adds {@code GET /diagnostics} for {@code kabar doctor}, with the checks of outbox and topics. */
@Configuration(proxyBeanMethods = false)
@Import({DiagnosticsController.class, OutboxDiagnostic.class})
class RelayDiagnostics {

  @Bean
  TopicDiagnostic topicDiagnostic(KafkaClients clients, RelaySettings settings) {
    Map<String, Set<AclOperation>> topics = new HashMap<>();
    settings.routes().values().forEach(topic -> topics.put(topic, Set.of(AclOperation.WRITE)));
    return new TopicDiagnostic(clients::admin, topics, List.of());
  }
}
