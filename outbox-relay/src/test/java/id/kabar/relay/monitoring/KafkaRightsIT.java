package id.kabar.relay.monitoring;

import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.KafkaServer;
import id.kabar.localstack.servers.Ports;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.TopicDiagnostic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The topic check of {@code kabar doctor} against a broker that enforces ACLs. */
@Tag("slow")
class KafkaRightsIT {

  @Test
  void namesMissingRightsAndTopics(@TempDir Path folder) throws Exception {
    try (var kafka =
        new KafkaServer(
            folder.resolve("kafka"), Ports.free(), Ports.free(), folder.resolve("kafka.log"))) {
      kafka.configure(
          Map.of(
              "authorizer.class.name",
              "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
              "allow.everyone.if.no.acl.found",
              "true"));
      kafka.diesWithThisJvm();
      kafka.start();
      Supplier<Admin> connect =
          () -> Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()));
      try (Admin admin = connect.get()) {
        admin.createTopics(List.of(new NewTopic("readable", 1, (short) 1))).all().get();
        admin
            .createAcls(
                List.of(
                    allowRead("User:*", ResourceType.TOPIC, "readable"),
                    allowRead("User:other", ResourceType.TOPIC, "foreign"),
                    allowRead("User:other", ResourceType.GROUP, "foreign")))
            .all()
            .get();
      }
      var check =
          new TopicDiagnostic(
              connect,
              Map.of(
                  "absent",
                  Set.of(WRITE),
                  "foreign",
                  Set.of(READ),
                  "readable",
                  Set.of(READ, WRITE)),
              List.of("foreign"));

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(check.run())
                      .extracting(Finding::message)
                      .containsExactly(
                          "Topic absent does not exist.",
                          "Lacks READ on topic foreign.",
                          "Lacks WRITE on topic readable.",
                          "Lacks READ on group foreign."));
    }
  }

  private static AclBinding allowRead(String principal, ResourceType type, String name) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry(principal, "*", READ, AclPermissionType.ALLOW));
  }
}
