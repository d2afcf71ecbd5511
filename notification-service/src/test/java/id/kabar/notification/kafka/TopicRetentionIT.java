package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.SeveralInstances;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class TopicRetentionIT extends SeveralInstances {

  @Test
  void erasureUsesEachTopicsOwnRetentionWhereItCanBeRead() {
    String unlimited = topic + ".DLT";
    String missing = topic + ".events";
    TestKafka.shared()
        .createTopic(topic, 1, Map.of("retention.ms", days(30), "segment.ms", days(2)));
    TestKafka.shared().createTopic(unlimited, 1, Map.of("retention.ms", "-1"));
    ServiceClient service = start("notification.topics.order-events=" + missing);

    Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    JsonNode erased = service.post("/erasures", Map.of("addresses", List.of("ani@example.com")));

    assertThat(List.of(topic, missing, unlimited))
        .map(name -> Instant.parse(erased.required("keptInTopicsUntil").get(name).asString()))
        .map(until -> Duration.between(before, until).toDays())
        .containsExactly(32L, 14L, 36_500L);
    assertThat(List.of(topic, missing, unlimited))
        .map(name -> erased.required("topicRetentions").get(name).asString())
        .containsExactly("CHECKED", "ASSUMED", "UNLIMITED");
  }

  private static String days(int count) {
    return Long.toString(Duration.ofDays(count).toMillis());
  }
}
