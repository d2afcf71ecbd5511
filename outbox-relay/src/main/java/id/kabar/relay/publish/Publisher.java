package id.kabar.relay.publish;

import id.kabar.relay.outbox.Claim.Event;
import id.kabar.relay.outbox.Outbox.Confirmed;
import id.kabar.relay.outbox.Outbox.Rejected;
import id.kabar.relay.publish.EventRecords.UnpublishableEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Sends events to Kafka and waits for the response to each. An event never overtakes a failed one
 * of its aggregate.
 *
 * <p>Most faults of an event are found before it is sent, and then only its aggregate stops for
 * this batch. What only the broker finds (an event too large for its topic, an expired record
 * batch) is reported on the producer's thread. There the producer is closed at once, before
 * anything queued behind the failed record is sent, and the next batch opens a new one. The
 * producer has one request in flight per broker, so nothing behind the failed record was sent
 * earlier either.
 */
final class Publisher implements AutoCloseable {

  /**
   * What became of a claim's events in Kafka.
   *
   * @param confirmed of each aggregate the events before its first one that failed
   * @param rejected of each aggregate at most one event, the first that failed, if that was its own
   *     fault
   * @param abortCause why the remaining events were not sent, or null
   */
  record Result(List<Confirmed> confirmed, List<Rejected> rejected, @Nullable Failure abortCause) {

    boolean isEmpty() {
      return confirmed.isEmpty() && rejected.isEmpty();
    }
  }

  private final Supplier<Producer<byte[], byte[]>> connect;
  private final EventRecords records;
  private final Duration timeout;
  private volatile @Nullable Producer<byte[], byte[]> producer;

  /** Whether the producer must not be used again. */
  private volatile boolean failed;

  /** An event and the broker's response to it. */
  private record Sent(Event event, Future<RecordMetadata> response) {

    Failure failure() {
      return response.state() == Future.State.FAILED
          ? Failure.of(response.exceptionNow())
          : Failure.outage("timed out waiting for the broker");
    }
  }

  /**
   * @param connect opens a producer with one request in flight
   * @param timeout for a whole batch
   */
  Publisher(Supplier<Producer<byte[], byte[]>> connect, EventRecords records, Duration timeout) {
    this.connect = connect;
    this.records = records;
    this.timeout = timeout;
  }

  /**
   * @param events in order for each aggregate
   */
  Result publish(List<Event> events) {
    long deadline = System.nanoTime() + timeout.toNanos();
    Producer<byte[], byte[]> current = producer;
    if (current == null) {
      try {
        current = connect.get();
      } catch (RuntimeException e) { // for instance: no address of a broker can be resolved
        return new Result(List.of(), List.of(), Failure.outage(String.valueOf(e.getMessage())));
      }
      producer = current;
    }
    List<Sent> batch = send(events, current, deadline);
    await(batch, deadline);
    Result result = result(batch);
    if (failed) {
      current.close(Duration.ZERO);
      producer = null;
      failed = false;
    }
    return result;
  }

  private List<Sent> send(List<Event> events, Producer<byte[], byte[]> producer, long deadline) {
    Thread worker = Thread.currentThread();
    Callback callback =
        (metadata, exception) -> {
          if (exception != null && Thread.currentThread() != worker && !failed) {
            failed = true;
            producer.close(Duration.ZERO); // nothing more is sent once this returns
          }
        };
    List<Sent> batch = new ArrayList<>(events.size());
    Set<String> stopped = new HashSet<>();
    for (Event event : events) {
      if (failed || System.nanoTime() > deadline) {
        break;
      }
      if (stopped.contains(event.aggregateId())) {
        continue;
      }
      Future<RecordMetadata> response;
      try {
        response = producer.send(records.record(event), callback);
      } catch (UnpublishableEvent | RuntimeException e) {
        response = CompletableFuture.failedFuture(e);
      }
      Sent sent = new Sent(event, response);
      batch.add(sent);
      if (response.state() == Future.State.FAILED) {
        stopped.add(event.aggregateId());
        if (!sent.failure().isRejection()) {
          failed = true; // the next event would wait as long
        }
      }
    }
    return batch;
  }

  private void await(List<Sent> batch, long deadline) {
    for (Sent sent : batch) {
      try {
        sent.response.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        // result() reads the failure from the future
      } catch (TimeoutException e) {
        failed = true;
        return;
      } catch (InterruptedException e) {
        failed = true;
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private static Result result(List<Sent> batch) {
    List<Confirmed> confirmed = new ArrayList<>(batch.size());
    List<Rejected> rejected = new ArrayList<>();
    Set<String> stopped = new HashSet<>();
    Failure abortCause = null;
    for (Sent sent : batch) {
      Event event = sent.event;
      if (sent.response.state() == Future.State.SUCCESS) {
        // An event can succeed behind a failed one of its aggregate, where the topic got new
        // partitions in between. It is not marked, so that it is sent again behind that one.
        if (!stopped.contains(event.aggregateId())) {
          RecordMetadata metadata = sent.response.resultNow();
          confirmed.add(new Confirmed(event, metadata.partition(), metadata.offset()));
        }
        continue;
      }
      Failure failure = sent.failure();
      boolean first = stopped.add(event.aggregateId());
      if (failure.isRejection()) {
        if (first) {
          rejected.add(new Rejected(event, failure.reason(), failure.kind() == Failure.Kind.PARK));
        }
      } else if (abortCause == null || failure.kind() == Failure.Kind.OUTAGE) {
        abortCause = failure;
      }
    }
    return new Result(confirmed, rejected, abortCause);
  }

  /** Aborts the unconfirmed sends, from another thread; the batch ends at once. */
  void abort() {
    Producer<byte[], byte[]> current = producer;
    if (current != null) {
      current.close(Duration.ZERO);
    }
  }

  @Override
  public void close() {
    Producer<byte[], byte[]> current = producer;
    producer = null;
    if (current != null) {
      current.close(Duration.ofSeconds(1));
    }
  }
}
