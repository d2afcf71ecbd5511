package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Topics that go, come, and change while relays publish to them. */
@Tag("slow")
class TopicsIT {

  /** A record that was on its way to a topic that is gone times out soon. */
  private static final String[] QUICK = {
    "timeouts.max-block=500ms", "timeouts.delivery=1s", "timeouts.batch=2s"
  };

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  /** As when Kafka comes back with empty storage. */
  @Test
  void topicThatIsGoneIsMadeAgainAndNoEventPaysForIt() {
    try (GivenRelay relay = new GivenRelay(outbox, topic, QUICK).start()) {
      outbox.append("a");
      outbox.awaitPublished();

      topic.delete();
      List<UUID> after = List.of(outbox.append("a"), outbox.append("b"), outbox.append("a"));

      outbox.awaitPublished();
      assertThat(topic.ids()).containsAll(after);
      await().until(() -> relay.published() == 4); // counted after the commit
    }
  }

  @Test
  void topicThatIsGoneStopsItsOwnEventsOnly() {
    GivenTopic failing = GivenTopic.fresh();
    String[] settings =
        Stream.concat(
                Stream.of(QUICK),
                Stream.of("routes.OrderCancelled=" + failing.name(), "topics.create=false"))
            .toArray(String[]::new);
    try (GivenRelay relay = new GivenRelay(outbox, topic, settings).start()) {
      outbox.append("OrderCancelled", "a", "{}");
      outbox.awaitPublished();

      failing.delete();
      outbox.append("OrderCancelled", "a", "{}");
      await()
          .until(() -> outbox.number("select count(*) from outbox_event where attempts > 0") == 1);
      outbox.append("b");

      await().until(() -> relay.published() == 2);
    }
  }

  @Test
  void whereNoTopicIsThereEventsWaitAndAreNotRejected() {
    topic.delete();
    UUID waiting = outbox.append("a");
    try (GivenRelay relay = new GivenRelay(outbox, topic, "topics.create=false").start()) {
      await().until(() -> relay.broker.outage() != null);
      assertThat(relay.broker.outage().reason())
          .isEqualTo(
              "Topic " + topic.name() + " does not exist: create it, or correct relay.routes");
      assertThat(outbox.number("select attempts from outbox_event")).isZero();

      TestKafka.shared().createTopic(topic.name(), 1);

      outbox.awaitPublished();
      assertThat(topic.ids()).containsExactly(waiting);
    }
  }

  @Test
  void createsNoTopicWhileAllRelaysArePaused() {
    try (GivenRelay relay = new GivenRelay(outbox, topic)) {
      outbox.execute("update outbox_bucket set paused_at = now()");
      topic.delete();

      assertThat(relay.broker.refresh()).isFalse();
      assertThat(relay.broker.failureOf(topic.name())).isNotNull();

      outbox.execute("update outbox_bucket set paused_at = null");
      await().until(() -> relay.broker.refresh());
    }
  }

  @Test
  void everyWorkerKnowsOfNewPartitionsWithinTheRefresh() {
    try (GivenRelay relay = new GivenRelay(outbox, topic, "topics.refresh=500ms").start()) {
      outbox.append("a");
      outbox.awaitPublished();
      topic.addPartitions(12);

      AtomicInteger key = new AtomicInteger();
      await("an event in one of the new partitions")
          .atMost(Duration.ofSeconds(20))
          .until(
              () -> {
                outbox.append("key-" + key.incrementAndGet());
                return topic.messages().stream().anyMatch(message -> message.partition() > 2);
              });
      assertThat(relay.broker.outage()).isNull();
    }
  }
}
