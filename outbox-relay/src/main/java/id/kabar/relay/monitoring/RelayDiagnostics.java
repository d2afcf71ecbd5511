package id.kabar.relay.monitoring;

import id.kabar.operators.diagnostics.DiagnosticsController;
import id.kabar.operators.diagnostics.TaskDiagnostic;
import id.kabar.operators.diagnostics.TopicDiagnostic;
import id.kabar.relay.RelaySettings;
import id.kabar.relay.publish.KafkaClients;
import id.kabar.support.tasks.PeriodicTasks;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Adds {@code GET /diagnostics} for {@code kabar doctor}, and checks of outbox, topics and tasks.
 */
@Configuration(proxyBeanMethods = false)
@Import({DiagnosticsController.class, OutboxDiagnostic.class})
class RelayDiagnostics {

  @Bean
  TopicDiagnostic topicDiagnostic(KafkaClients clients, RelaySettings settings) {
    Map<String, Set<AclOperation>> topics = new HashMap<>();
    settings.routes().values().forEach(topic -> topics.put(topic, Set.of(AclOperation.WRITE)));
    return new TopicDiagnostic(clients::admin, topics, List.of());
  }

  @Bean
  TaskDiagnostic taskDiagnostic(PeriodicTasks tasks, MeterRegistry meters) {
    meters.gauge("outbox.tasks.failing", tasks, all -> all.failing().size());
    return new TaskDiagnostic(tasks::failing);
  }
}
