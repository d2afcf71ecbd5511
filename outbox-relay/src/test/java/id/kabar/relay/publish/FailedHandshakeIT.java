package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.ServerProcess;
import id.kabar.relay.RelayProcess;
import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.testservers.EndlessServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FailedHandshakeIT {

  @Test
  void logsTheCauseOnce() throws IOException {
    try (var kafka = EndlessServer.failingTlsHandshakes();
        ServerProcess relay =
            RelayProcess.of(
                GivenOutbox.fresh(),
                "SPRING_KAFKA_BOOTSTRAP_SERVERS=127.0.0.1:" + kafka.port(),
                "SPRING_KAFKA_SECURITY_PROTOCOL=SSL")) {
      relay.start();

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> kafka.hangUps() > 3 && relay.hasLogged("Kafka is unavailable"));

      assertThat(Files.readAllLines(relay.log()))
          .filteredOn(line -> line.contains("handshake"))
          .singleElement()
          .asString()
          .contains("Kafka is unavailable", "handshake_failure");
    }
  }
}
