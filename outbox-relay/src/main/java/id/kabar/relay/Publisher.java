package id.kabar.relay;

import id.kabar.relay.Claim.Event;
import id.kabar.relay.EventRecords.UnfitEvent;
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
 * Hands events to Kafka and waits for the answer to each; never lets an event overtake one of its
 * aggregate that failed before it.
 *
 * <p>What an event itself may cause is mostly found before it is sent, and then its aggregate just
 * stops for this round. What only the broker finds (an event too large for its topic, a batch that
 * expired) comes back on the producer's own thread: there the whole producer is closed at once,
 * before anything queued behind the failed record is sent, and the next round starts a new one. As
 * the producer has a single request in flight per broker, nothing behind the failed record was sent
 * before either.
 */
final class Publisher implements AutoCloseable {

  /**
   * What became of a claim's events in Kafka.
   *
   * @param confirmed of each aggregate the events before its first one that failed
   * @param refused of each aggregate at most one event, the first that failed, if that was its own
   *     fault
   * @param trouble why the rest was given up, or null when there was no such reason
   */
  record Result(List<Confirmed> confirmed, List<Refused> refused, @Nullable Failure trouble) {

    boolean isEmpty() {
      return confirmed.isEmpty() && refused.isEmpty();
    }
  }

  /** An event that the broker has. */
  record Confirmed(Event event, int partition, long offset) {}

  /** An event that will not be accepted as it is. */
  record Refused(Event event, Failure failure) {}

  private final Supplier<Producer<byte[], byte[]>> connect;
  private final EventRecords records;
  private final Duration patience;
  private volatile @Nullable Producer<byte[], byte[]> producer;

  /** Whether the producer must not be used again. */
  private volatile boolean failed;

  /** An event and the broker's answer to it. */
  private record Sent(Event event, Future<RecordMetadata> answer) {

    Failure failure() {
      return answer.state() == Future.State.FAILED
          ? Failure.of(answer.exceptionNow())
          : Failure.outage("timed out waiting for the broker");
    }
  }

  /**
   * @param connect opens a producer with one request in flight
   * @param patience for all of a round
   */
  Publisher(Supplier<Producer<byte[], byte[]>> connect, EventRecords records, Duration patience) {
    this.connect = connect;
    this.records = records;
    this.patience = patience;
  }

  /**
   * @param events in order for each aggregate
   */
  Result publish(List<Event> events) {
    long deadline = System.nanoTime() + patience.toNanos();
    Producer<byte[], byte[]> current = producer;
    if (current == null) {
      try {
        current = connect.get();
      } catch (RuntimeException e) { // for instance: no address of a broker can be resolved
        return new Result(List.of(), List.of(), Failure.outage(String.valueOf(e.getMessage())));
      }
      producer = current;
    }
    List<Sent> round = send(events, current, deadline);
    await(round, deadline);
    Result result = result(round);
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
    List<Sent> round = new ArrayList<>(events.size());
    Set<String> stopped = new HashSet<>();
    for (Event event : events) {
      if (failed || System.nanoTime() > deadline) {
        break;
      }
      if (stopped.contains(event.aggregateId())) {
        continue;
      }
      Future<RecordMetadata> answer;
      try {
        answer = producer.send(records.record(event), callback);
      } catch (UnfitEvent | RuntimeException e) {
        answer = CompletableFuture.failedFuture(e);
      }
      Sent sent = new Sent(event, answer);
      round.add(sent);
      if (answer.state() == Future.State.FAILED) {
        stopped.add(event.aggregateId());
        if (!sent.failure().isRefusal()) {
          failed = true; // the next event would wait as long
        }
      }
    }
    return round;
  }

  private void await(List<Sent> round, long deadline) {
    for (Sent sent : round) {
      try {
        sent.answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        // the result tells it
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

  private static Result result(List<Sent> round) {
    List<Confirmed> confirmed = new ArrayList<>(round.size());
    List<Refused> refused = new ArrayList<>();
    Set<String> stopped = new HashSet<>();
    Failure trouble = null;
    for (Sent sent : round) {
      Event event = sent.event;
      if (sent.answer.state() == Future.State.SUCCESS) {
        // An event can succeed behind a failed one of its aggregate, where the topic got new
        // partitions in between. It is not settled, so that it is sent again behind that one.
        if (!stopped.contains(event.aggregateId())) {
          RecordMetadata place = sent.answer.resultNow();
          confirmed.add(new Confirmed(event, place.partition(), place.offset()));
        }
        continue;
      }
      Failure failure = sent.failure();
      boolean first = stopped.add(event.aggregateId());
      if (failure.isRefusal()) {
        if (first) {
          refused.add(new Refused(event, failure));
        }
      } else if (trouble == null || failure.fate() == Failure.Fate.OUTAGE) {
        trouble = failure;
      }
    }
    return new Result(confirmed, refused, trouble);
  }

  /** Gives up what is not confirmed yet, from another thread; the round ends at once. */
  void giveUp() {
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
