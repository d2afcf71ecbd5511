package id.kabar.relay.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.Settings;
import id.kabar.relay.outbox.Claim.Event;
import id.kabar.relay.outbox.Outbox.Confirmed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class PublisherTest {

  private final Broker broker = new Broker();
  private final EventRecords records =
      new EventRecords(Settings.of("routes.OrderPaid=order.paid"), topic -> null);

  @Test
  void confirmedEventsComeBackWithTheirPlaceInKafka() {
    Publisher.Result result = publish(events("a1", "b1", "a2"), 3, broker::confirmAll);

    assertThat(names(result)).containsExactly("a1", "b1", "a2");
    assertThat(result.confirmed()).extracting(Confirmed::offset).doesNotHaveDuplicates();
    assertThat(result.rejected()).isEmpty();
    assertThat(result.abortCause()).isNull();
  }

  @Test
  void eventRejectedBeforeSendingStopsItsAggregateAndNoOther() {
    Publisher.Result result = publish(events("a1", "a2!", "a3", "b1"), 2, broker::confirmAll);

    assertThat(names(result)).containsExactly("a1", "b1");
    assertThat(result.rejected()).extracting(r -> name(r.event())).containsExactly("a2!");
    assertThat(broker.history()).as("a3 was never sent").hasSize(2);
    assertThat(result.abortCause()).isNull();
  }

  @Test
  void eventRejectedByTheBrokerStopsEverythingQueuedBehindIt() {
    Publisher.Result result =
        publish(
            events("a1", "a2", "a3", "b1"),
            4,
            () -> {
              broker.completeNext();
              broker.errorNext(new RecordTooLargeException("too large"));
            });

    assertThat(names(result)).containsExactly("a1");
    assertThat(result.rejected()).extracting(r -> name(r.event())).containsExactly("a2");
    assertThat(broker.closed()).isTrue();
    assertThat(result.abortCause().kind()).isEqualTo(Failure.Kind.ABORTED);
  }

  @Test
  void outageKeepsConfirmationsAndRejectsNoEvent() {
    Publisher.Result result =
        publish(
            events("a1", "b1", "a2"),
            3,
            () -> {
              broker.completeNext();
              broker.errorNext(new TimeoutException("expired"));
            });

    assertThat(names(result)).containsExactly("a1");
    assertThat(result.rejected()).isEmpty();
    assertThat(result.abortCause().kind()).isEqualTo(Failure.Kind.OUTAGE);
  }

  @Test
  void confirmationBehindAFailureOfTheSameAggregateDoesNotCount() {
    // must not happen with one request in flight; were it to, marking a2 would lose the order
    CompletableFuture<RecordMetadata> first = new CompletableFuture<>();
    TopicPartition place = new TopicPartition("order.paid", 0);
    broker.responses.add(first);
    broker.responses.add(completedFuture(new RecordMetadata(place, 0, 0, 0, 0, 0)));

    Publisher.Result result =
        publish(
            events("a1", "a2"),
            2,
            () -> first.completeExceptionally(new TimeoutException("expired")));

    assertThat(result.confirmed()).isEmpty();
  }

  @Test
  void silentBrokerEndsTheBatchInTime() {
    try (Publisher publisher = new Publisher(() -> broker, records, Duration.ofMillis(300))) {
      Publisher.Result result = publisher.publish(events("a1", "b1"));

      assertThat(result.isEmpty()).isTrue();
      assertThat(result.abortCause()).isNotNull();
      assertThat(broker.closed()).isTrue();
    }
  }

  @Test
  void brokerThatDoesNotTakeAnEventInTimeIsNotHandedTheNext() {
    broker.sendException = new TimeoutException("no metadata within max.block.ms");
    try (Publisher publisher = publisher()) {
      Publisher.Result result = publisher.publish(events("a1", "b1", "c1"));

      assertThat(broker.sent()).as("events that waited for max.block.ms").isOne();
      assertThat(result.isEmpty()).isTrue();
      assertThat(result.abortCause().kind()).isEqualTo(Failure.Kind.OUTAGE);
    }
  }

  @Test
  void brokerThatCannotEvenBeLookedUpIsAnOutage() {
    Supplier<Producer<byte[], byte[]>> unknown =
        () -> {
          throw new IllegalArgumentException("No resolvable bootstrap urls");
        };
    Publisher publisher = new Publisher(unknown, records, Duration.ofSeconds(10));

    assertThat(publisher.publish(events("a1")).abortCause())
        .isEqualTo(Failure.outage("No resolvable bootstrap urls"));
  }

  private Publisher publisher() {
    return new Publisher(() -> broker, records, Duration.ofSeconds(10));
  }

  /** The broker responds once so many events are sent. */
  private Publisher.Result publish(List<Event> events, int sent, Runnable response) {
    try (Publisher publisher = publisher()) {
      CompletableFuture<Publisher.Result> batch =
          CompletableFuture.supplyAsync(() -> publisher.publish(events));
      await().until(() -> broker.sent() == sent);
      response.run();
      return batch.join();
    }
  }

  private static List<Event> events(String... names) {
    List<Event> events = new ArrayList<>();
    for (String name : names) {
      String headers = name.endsWith("!") ? "no object" : "{}";
      events.add(
          new Event(
              1,
              events.size() + 1,
              UUID.nameUUIDFromBytes(name.getBytes(UTF_8)),
              name,
              name.substring(0, 1),
              "OrderPaid",
              name.getBytes(UTF_8),
              headers,
              Instant.EPOCH,
              "(0,1)"));
    }
    return events;
  }

  private static List<String> names(Publisher.Result result) {
    return result.confirmed().stream().map(c -> name(c.event())).toList();
  }

  private static String name(Event event) {
    return event.aggregateType();
  }

  /** Closing it fails what is open. */
  private static final class Broker extends MockProducer<byte[], byte[]> {

    private final Queue<Future<RecordMetadata>> responses = new ArrayDeque<>();
    private int sent;

    Broker() {
      super(
          false, new RoundRobinPartitioner(), new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public synchronized Future<RecordMetadata> send(
        ProducerRecord<byte[], byte[]> record, Callback callback) {
      sent++;
      return responses.isEmpty() ? super.send(record, callback) : responses.remove();
    }

    synchronized int sent() {
      return sent;
    }

    void confirmAll() {
      while (completeNext()) {
        Thread.onSpinWait();
      }
    }

    @Override
    public void close(Duration timeout) {
      super.close(timeout);
      while (errorNext(new KafkaException("Producer is closed"))) {
        Thread.onSpinWait();
      }
    }
  }
}
