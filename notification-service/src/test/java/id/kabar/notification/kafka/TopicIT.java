package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.testservers.TestKafka;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Offsets that go backwards: the topic is no longer the one that was read. */
@Tag("slow")
class TopicIT extends RunningService {

  @Test
  void sendsEveryEventOfARecreatedTopic() throws Exception {
    pay(30).forEach(this::awaitSent);
    try (Admin admin = TestKafka.shared().admin()) {
      admin.deleteTopics(List.of(settings.topics().orderPaid())).all().get();
    }
    TestKafka.shared().createTopic(settings.topics().orderPaid(), 3);
    List<UUID> events = new ArrayList<>();
    for (int burst = 0;
        burst < 3;
        burst++) { // past the old positions before the service has detected it
      events.addAll(pay(40));
    }
    events.forEach(this::awaitSent);
    assertThat(events).allSatisfy(event -> assertThat(PROVIDER.callsFor(event)).isEqualTo(1));
  }
}
