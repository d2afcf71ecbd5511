package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.SeveralInstances;
import id.kabar.testservers.EndlessServer;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class FailedHandshakeIT extends SeveralInstances {

  @Test
  void logsTheCauseButNotEachAttempt(CapturedOutput output) throws IOException {
    try (var kafka = EndlessServer.failingTlsHandshakes()) {
      start(
          "spring.kafka.bootstrap-servers=127.0.0.1:" + kafka.port(),
          "spring.kafka.security.protocol=SSL",
          "spring.kafka.listener.auth-exception-retry-interval=200ms");

      eventually().until(() -> kafka.hangUps() > 40 && output.getAll().contains("Failed to check"));
      eventually().until(() -> output.getAll().contains("Listener order-paid failed to poll"));
      instances.removeLast().close();
    }

    assertThat(output.getAll().lines())
        .filteredOn(line -> line.contains("Failed to check Kafka topic " + topic + ";"))
        .singleElement()
        .asString()
        .contains("handshake_failure");
    assertThat(output.getAll())
        .containsOnlyOnce("Listener order-paid failed to poll Kafka; retrying")
        .doesNotContain("failed authentication", "\tat org.apache.kafka");
  }
}
