package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.publish.GivenTopic.Message;
import id.kabar.testservers.StoryLines;
import id.kabar.testservers.TestKafka;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What arrives in Kafka, in which order, and what becomes of events that cannot. */
class RelayIT {

  private final GivenOutbox outbox = GivenOutbox.fresh();

  @Test
  void committedEventsArriveUnderTheirKeyWithTheirBytesAsWritten() throws SQLException {
    GivenTopic topic = GivenTopic.fresh();
    String payload = "{ \"z\":1,  \"a\":\"Zoë 👋 \\\"quoted\\\"\", \"a\":\"\\u0000\" }";
    UUID id = outbox.append("OrderPaid", "order-1", payload);
    outbox.execute(
        "update outbox_event set headers ="
            + " '{\"ce_type\":\"id.kabar.OrderPaid.v1\",\"traceparent\":\"00-ab-cd-01\"}'");

    try (GivenRelay relay = GivenRelay.withLongTimeouts(outbox, topic)) {
      relay.relayUntilIdle();
    }

    Message message = topic.messages().getFirst();
    assertThat(message.key()).isEqualTo("order-1");
    assertThat(message.value()).isEqualTo(payload);
    assertThat(message.headers())
        .containsEntry("ce_id", id.toString())
        .containsEntry("ce_type", "id.kabar.OrderPaid.v1")
        .containsEntry("ce_source", "/Order")
        .containsEntry("traceparent", "00-ab-cd-01");
    assertThat(outbox.pending()).isZero();
    assertThat(outbox.texts("select payload::text from outbox_archive")).containsExactly(payload);
  }

  @Test
  void logsThePlaceOfEachPublishedEventOnOneLine() throws SQLException {
    GivenTopic topic = GivenTopic.fresh();
    UUID published = outbox.append("OrderPaid", "two\nlines", "{}");
    UUID parked = outbox.append("Unrouted", "b", "{}");

    try (var story = new StoryLines();
        GivenRelay relay = GivenRelay.withLongTimeouts(outbox, topic)) {
      relay.relayUntilIdle();

      String partition = outbox.texts("select partition from outbox_archive").getFirst();
      assertThat(story.of("two?lines", published))
          .containsExactly(
              "Published to " + topic.name() + ", partition " + partition + ", offset 0");
      assertThat(story.of("b", parked)).isEmpty();
    }
  }

  /** Only the broker finds it; a smaller one shares a batch with others. */
  @ParameterizedTest
  @ValueSource(ints = {20_000, 3_000_000})
  void eventTooLargeForItsTopicIsNotOvertakenAndIsSentOnceTheLimitIsRaised(int size)
      throws SQLException {
    GivenTopic topic = GivenTopic.with("max.message.bytes", Integer.toString(size / 2));
    List<UUID> expected = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      expected.add(outbox.append("a"));
    }
    UUID large = outbox.append("OrderPaid", "a", "\"" + "x".repeat(size) + "\"");
    UUID behind = outbox.append("a");
    UUID other = outbox.append("b");

    try (GivenRelay relay = GivenRelay.withLongTimeouts(outbox, topic)) {
      relay.relayUntilIdle();
      assertThat(GivenTopic.firstArrivals(topic.messages()).get("a")).isEqualTo(expected);
      assertThat(topic.ids()).contains(other);
      assertThat(outbox.texts("select id from outbox_event order by position"))
          .containsExactly(large.toString(), behind.toString());
      assertThat(outbox.texts("select last_error from outbox_event where parked_at is not null"))
          .singleElement()
          .asString()
          .startsWith("Too large for its topic")
          .contains("max.message.bytes");

      topic.configure("max.message.bytes", Integer.toString(size * 2));
      await("the broker applies the new limit")
          .until(
              () -> {
                outbox.execute(
                    "update outbox_event set attempts = 0, parked_at = null, due_at = null");
                relay.relayUntilIdle();
                return outbox.pending() == 0;
              });
    }

    expected.addAll(List.of(large, behind));
    assertThat(GivenTopic.firstArrivals(topic.messages()).get("a")).isEqualTo(expected);
  }

  /** One too far ahead is rejected by Kafka's defaults; here they reject what is no longer new. */
  @Test
  void clockOfTheRelayIsNoFaultOfTheEvents() {
    GivenTopic topic = GivenTopic.with("message.timestamp.before.max.ms", "0");
    List<UUID> events = IntStream.range(0, 50).mapToObj(i -> outbox.append("key-" + i)).toList();

    try (GivenRelay relay = GivenRelay.withLongTimeouts(outbox, topic).start()) {
      await().until(() -> relay.broker.outage() != null);
      assertThat(outbox.texts("select id from outbox_event where attempts > 0")).isEmpty();

      topic.configure("message.timestamp.before.max.ms", Long.toString(Long.MAX_VALUE));
      outbox.awaitPublished();
    }
    assertThat(topic.ids()).containsAll(events);
  }

  @Test
  void missingTopicDelaysOnlyItsOwnEvents() {
    GivenTopic topic = GivenTopic.fresh();
    GivenTopic absent = GivenTopic.absent();
    UUID lost = outbox.append("OrderCancelled", "a", "{}");
    UUID held = outbox.append("a");
    List<UUID> others = IntStream.range(0, 100).mapToObj(i -> outbox.append("key-" + i)).toList();

    try (GivenRelay relay =
        GivenRelay.withLongTimeouts(
            outbox, topic, "routes.OrderCancelled=" + absent.name(), "topics.create=false")) {
      relay.start();

      // A send to the missing topic would block for longer than this wait.
      await("the other events are published").until(() -> relay.published() == 100);
      await("the event without a topic is rejected")
          .until(() -> outbox.number("select count(*) from outbox_event where attempts > 0") > 0);
      assertThat(topic.ids()).containsAll(others).doesNotContain(lost, held);
      assertThat(outbox.texts("select last_error from outbox_event where id = '" + lost + "'"))
          .containsExactly(
              "Topic %s does not exist: create it, or correct relay.routes"
                  .formatted(absent.name()));
      assertThat(relay.broker.outage()).isNull();

      TestKafka.shared().createTopic(absent.name(), 1);
      await("the relay finds the topic")
          .until(() -> relay.broker.refresh() && relay.broker.failureOf(absent.name()) == null);
      outbox.execute("update outbox_event set due_at = now() where attempts > 0");
      outbox.awaitPublished();
    }
    assertThat(absent.ids()).containsExactly(lost);
    assertThat(topic.ids()).contains(held);
  }

  @Test
  void secondEventTypeNeedsOnlySettingsAndGetsItsTopicCreated() throws SQLException {
    GivenTopic topic = GivenTopic.fresh();
    GivenTopic cancelled = GivenTopic.absent();
    UUID id = outbox.append("OrderCancelled", "a", "{\"reason\":\"changed my mind\"}");
    try (GivenRelay relay =
        GivenRelay.withLongTimeouts(
            outbox, topic, "routes.OrderCancelled=" + cancelled.name(), "topics.partitions=7")) {
      await("the relay creates the topic")
          .until(() -> relay.broker.refresh() && relay.broker.failureOf(cancelled.name()) == null);
      relay.relayUntilIdle();
    }
    assertThat(cancelled.ids()).containsExactly(id);
    assertThat(cancelled.partitions()).isEqualTo(7);
    assertThat(topic.partitions()).as("it was there").isEqualTo(3);
  }
}
