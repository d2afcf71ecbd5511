package id.kabar.relay.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.relay.publish.GivenTopic.Message;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** A broker that keeps its records in order, and fails according to its mode. */
final class FaultyBroker {

  enum Mode {
    HEALTHY,
    REJECTS_SOME,
    REJECTS_SOME_PERMANENTLY,
    UNAVAILABLE,
    LOSES_RESPONSES
  }

  private final List<Message> log = new ArrayList<>();
  private final Set<UUID> confirmed = new HashSet<>();
  private Random random = new Random();
  private Mode mode = Mode.HEALTHY;
  private @Nullable Connection failing;

  synchronized void seed(long seed) {
    random = new Random(seed);
  }

  synchronized void setMode(Mode mode) {
    this.mode = mode;
  }

  /** Whether the session of the relay that gets the next response ends just before. */
  synchronized void onNextResponse(Connection session, boolean ends) {
    failing = ends ? session : null;
  }

  synchronized Set<UUID> confirmed() {
    return Set.copyOf(confirmed);
  }

  /** The ids of each key in the order of their first arrival. */
  synchronized Map<String, List<UUID>> firstArrivals() {
    return GivenTopic.firstArrivals(log);
  }

  Producer<byte[], byte[]> connect() {
    return new Client();
  }

  /** Null when the record was appended and is confirmed. */
  private synchronized @Nullable RuntimeException receive(ProducerRecord<byte[], byte[]> record) {
    abortSession();
    boolean some = random.nextInt(5) == 0;
    if (mode == Mode.UNAVAILABLE) {
      return new TimeoutException("unavailable");
    }
    if (some && mode == Mode.REJECTS_SOME) {
      return new TopicAuthorizationException(Set.of(record.topic()));
    }
    if (some && mode == Mode.REJECTS_SOME_PERMANENTLY) {
      return new RecordTooLargeException("too large");
    }
    UUID id = UUID.fromString(new String(record.headers().lastHeader("ce_id").value(), UTF_8));
    log.add(new Message(new String(record.key(), UTF_8), id, "", Map.of(), 0));
    if (some && mode == Mode.LOSES_RESPONSES) {
      return new TimeoutException("appended, but the response was lost");
    }
    confirmed.add(id);
    return null;
  }

  private void abortSession() {
    if (failing != null) {
      try {
        failing.abort(Runnable::run);
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
      failing = null;
    }
  }

  /** A producer with one record in flight, which responds on a thread of its own. */
  private final class Client extends MockProducer<byte[], byte[]> {

    private final BlockingQueue<ProducerRecord<byte[], byte[]>> queue = new LinkedBlockingQueue<>();
    private final Thread thread;

    Client() {
      super(false, null, new ByteArraySerializer(), new ByteArraySerializer());
      thread = Thread.ofVirtual().start(this::respond);
    }

    @Override
    public synchronized Future<RecordMetadata> send(
        ProducerRecord<byte[], byte[]> record, Callback callback) {
      Future<RecordMetadata> response = super.send(record, callback);
      queue.add(record);
      return response;
    }

    private void respond() {
      try {
        while (!closed()) {
          RuntimeException rejection = receive(queue.take());
          if (rejection == null) {
            completeNext();
          } else {
            errorNext(rejection);
          }
        }
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
      while (errorNext(new KafkaException("Producer is closed forcefully."))) {
        Thread.onSpinWait();
      }
    }

    @Override
    public void close(Duration timeout) {
      super.close(timeout); // nothing is accepted from here on
      if (Thread.currentThread() != thread) {
        thread.interrupt();
        try {
          thread.join();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
