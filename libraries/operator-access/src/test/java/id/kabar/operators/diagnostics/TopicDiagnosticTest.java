package id.kabar.operators.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicDiagnosticTest {

  @ParameterizedTest
  @CsvSource({
    "3, 3, 2, OK",
    "1, 1, 1, WARNING",
    "3, 3, 1, WARNING",
    "2, 2, 2, WARNING",
    "3, 2, 2, WARNING",
    "3, 1, 2, ERROR"
  })
  void replicationMustSurviveTheLossOfOneBroker(
      int replicas, int inSync, String minimum, Severity severity) {
    List<Node> brokers =
        IntStream.range(0, replicas).mapToObj(id -> new Node(id, "localhost", 9092)).toList();
    var partition =
        new TopicPartitionInfo(0, brokers.getFirst(), brokers, brokers.subList(0, inSync));
    var topic = new TopicDescription("order.paid", false, List.of(partition));

    Finding finding = TopicDiagnostic.replication(topic, config("min.insync.replicas", minimum));

    assertThat(finding.severity()).isEqualTo(severity);
    assertThat(finding.needsServers()).isEqualTo(replicas == 1);
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, 604800000, OK, 7 days",
    "retention.ms, 3600000, WARNING, 60 minutes",
    "retention.ms, -1, WARNING, forever",
    "retention.bytes, 1000, WARNING, 1000 bytes",
    "cleanup.policy, compact, WARNING, compacted"
  })
  void retentionMustOutlastAnOutage(String name, String value, Severity severity, String message) {
    Finding finding = TopicDiagnostic.retention("order.paid", config(name, value));

    assertThat(finding.severity()).isEqualTo(severity);
    assertThat(finding.message()).contains(message);
  }

  @Test
  void namesOnlyTheMissingRights() {
    Finding finding =
        TopicDiagnostic.rights(
            "topic order.paid",
            Set.of(AclOperation.READ, AclOperation.DESCRIBE_CONFIGS),
            Set.of(AclOperation.READ));

    assertThat(finding.severity()).isEqualTo(Severity.ERROR);
    assertThat(finding.message()).isEqualTo("Lacks DESCRIBE_CONFIGS on topic order.paid.");
  }

  @Test
  void namesTheSslBundleAfterAFailedHandshake() {
    Supplier<Admin> untrusted =
        () -> {
          throw new SslAuthenticationException("no valid certification path");
        };

    List<Finding> findings = new TopicDiagnostic(untrusted, Map.of(), List.of()).run();

    assertThat(findings).hasSize(1);
    assertThat(findings.getFirst().message()).contains("handshake", "certification path");
    assertThat(findings.getFirst().fix()).contains("SPRING_KAFKA_SSL_BUNDLE");
  }

  private static Config config(String name, String value) {
    return new Config(List.of(new ConfigEntry(name, value)));
  }
}
