package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class ComposeFileTest {

  @ParameterizedTest
  @CsvSource({
    "orders-db, /var/lib/postgresql",
    "notifications-db, /var/lib/postgresql",
    "kafka, /var/lib/kafka/data"
  })
  void dataIsOnANamedVolume(String service, String folder) {
    assertThat(ComposeFile.service(service).path("volumes"))
        .map(JsonNode::asString)
        .contains(service + ":" + folder);
  }

  @Test
  void relaysShareNeitherANameNorAPort() {
    JsonNode relay = ComposeFile.service("outbox-relay");

    assertThat(relay.has("container_name")).isFalse();
    assertThat(relay.path("ports")).map(JsonNode::asString).containsExactly("127.0.0.1::9081");
  }
}
