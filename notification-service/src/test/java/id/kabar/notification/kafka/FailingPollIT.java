package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.SeveralInstances;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.TestKafka;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.Deserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class FailingPollIT extends SeveralInstances {

  /** Fails inside the poll, as a compression library does that cannot be loaded. */
  public static final class WithoutLibrary implements Deserializer<byte[]> {
    @Override
    public byte[] deserialize(String topic, byte[] data) {
      throw new KafkaException(new UnsatisfiedLinkError("failed to map segment"));
    }
  }

  @Test
  void instanceIsNotReadyLogsOnceAndSkipsNoEvent(CapturedOutput output) {
    TestKafka.shared().createTopic(topic, 1);
    List<UUID> events = pay(3);
    ServiceClient failing =
        start("spring.kafka.consumer.value-deserializer=" + WithoutLibrary.class.getName());

    eventually()
        .until(() -> failing.call("GET", "/actuator/health/readiness", null).status() == 503);

    assertThat(failing.call("GET", "/actuator/health/readiness", null).text())
        .contains("order-paid", "failed to map segment", "noexec");
    assertThat(failing.get("/diagnostics").toString())
        .contains("Listener order-paid keeps failing", "noexec");
    assertThat(failing.get("/provider").path("failures").toString()).contains("noexec");
    assertThat(output.getAll())
        .containsOnlyOnce("failed to poll Kafka")
        .doesNotContain("Consumer exception");

    instances.removeLast().close();
    start();
    awaitSent(events);
  }
}
