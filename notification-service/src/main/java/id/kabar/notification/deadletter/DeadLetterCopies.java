package id.kabar.notification.deadletter;

import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.Rows;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.ErasedPayload;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.PayloadPages;
import id.kabar.support.database.SqlFile;
import id.kabar.support.logging.Story;
import id.kabar.support.tasks.PeriodicTasks;
import id.kabar.support.tasks.TaskFailed;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.SendResult;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Copies dead letters to the dead-letter topic, for other consumers. Published before it is marked:
 * a crash in between repeats a copy, the other way round would lose it.
 */
@Component
class DeadLetterCopies {

  private static final int BATCH = 100;
  private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

  private static final String TO_COPY =
      PayloadPages.limited(SqlFile.read(DeadLetterCopies.class, "next-to-copy.sql"));

  private static final String MARK_COPIED = SqlFile.read(DeadLetterCopies.class, "mark-copied.sql");

  private static final String ANY_TO_COPY =
      "select exists (select from dead_letter where dead_letter_offset is null)";

  private final JdbcClient jdbc;
  private final CorrectedOrders orders;
  private final KafkaTemplate<byte[], byte[]> kafka;
  private final NotificationSettings settings;
  private final TransactionTemplate transaction;
  private final Counter unpublished;

  /** Null unless the latest attempt failed after it had begun to publish. */
  private @Nullable Pause pause;

  private record Pause(RuntimeException cause, Duration length, long since) {
    boolean isOver() {
      return System.nanoTime() - since >= length.toNanos();
    }
  }

  /** The outcome of one batch. */
  private static final class Attempt {
    boolean published;
    @Nullable TaskFailed rejection;
  }

  /** The last id of the previous batch, so that rejected copies do not starve later ones. */
  private long after;

  DeadLetterCopies(
      JdbcClient jdbc,
      CorrectedOrders orders,
      KafkaTemplate<byte[], byte[]> kafka,
      NotificationSettings settings,
      TransactionTemplate transaction,
      MeterRegistry meters) {
    this.jdbc = jdbc;
    this.orders = orders;
    this.kafka = kafka;
    this.settings = settings;
    this.transaction = transaction;
    this.unpublished = meters.counter("notification.dead_letter.unpublished");
  }

  /** A dead letter as it goes to the topic. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Outgoing(
      long id,
      @Nullable UUID orderId,
      @Nullable UUID eventId,
      String cause,
      OffsetDateTime failedAt,
      String topic,
      @Nullable Integer partition,
      byte @Nullable [] key,
      byte @Nullable [] payload,
      Headers headers) {

    /** In the partition of its event, if the dead-letter topic has as many. */
    ProducerRecord<byte[], byte[]> record(int partitions) {
      Integer same = partition != null && partition < partitions ? partition : null;
      return new ProducerRecord<>(topic, same, key, payload, headers);
    }
  }

  @Scheduled(fixedDelay = 1_000)
  void copy() {
    boolean more = true;
    while (more && jdbc.sql(ANY_TO_COPY).query(Boolean.class).single()) {
      if (pause != null && !pause.isOver()) {
        throw pause.cause(); // a pause is no recovery
      }
      if (!orders.refreshIfStale()) { // a copy cannot be erased later
        throw new TaskFailed("The list of erased orders is not current", true);
      }
      more = copyOrPause();
    }
    pause = null;
  }

  /** Each attempt that publishes but cannot mark repeats its copies, so its pause doubles. */
  private boolean copyOrPause() {
    Duration backoff = settings.deadLetters().publishBackoff();
    var attempt = new Attempt();
    boolean more;
    try {
      more = transaction.execute(_ -> copyBatch(attempt));
    } catch (RuntimeException e) {
      if (attempt.published) {
        Duration doubled = pause == null ? backoff : pause.length().multipliedBy(2);
        pause = new Pause(e, Collections.min(List.of(doubled, MAX_BACKOFF)), System.nanoTime());
      }
      throw e;
    }
    if (attempt.rejection != null) {
      pause = new Pause(attempt.rejection, backoff, System.nanoTime());
      throw attempt.rejection;
    }
    return more;
  }

  /** Returns whether there may be more. */
  private boolean copyBatch(Attempt attempt) {
    String lease = settings.deadLetters().publishTimeout().multipliedBy(2).toMillis() + "ms";
    List<Outgoing> outgoing =
        jdbc.sql(TO_COPY)
            .param("lease", lease)
            .param("after", after)
            .query((row, n) -> toOutgoing(row))
            .list();
    long bytes =
        outgoing.stream().mapToLong(it -> it.payload == null ? 0 : it.payload.length).sum();
    boolean full = outgoing.size() == BATCH || bytes >= PayloadPages.FULL_BYTES;
    boolean more = full || after != 0; // earlier copies may have been rejected
    after = full ? outgoing.getLast().id() : 0;
    if (outgoing.isEmpty()) {
      if (!more) {
        PeriodicTasks.markSkipped(); // another instance is copying
      }
      return more;
    }
    List<TopicCopy> copies = publish(outgoing, attempt);
    attempt.published = true;
    jdbc.sql(MARK_COPIED).param("copies", Rows.of(copies)).update();
    if (copies.size() < outgoing.size() && attempt.rejection == null) {
      attempt.rejection = new TaskFailed("Kafka did not accept all dead letters in time", true);
    }
    return more;
  }

  private List<TopicCopy> publish(List<Outgoing> outgoing, Attempt attempt) {
    List<TopicCopy> copies = new ArrayList<>();
    long deadline = System.nanoTime() + settings.deadLetters().publishTimeout().toNanos();
    Outgoing deadLetter = outgoing.getFirst();
    try {
      int partitions = kafka.partitionsFor(settings.topics().deadLetters()).size();
      List<CompletableFuture<SendResult<byte[], byte[]>>> sent = new ArrayList<>();
      while (sent.size() < outgoing.size() && deadline - System.nanoTime() > 0) {
        sent.add(send(outgoing.get(sent.size()).record(partitions)));
      }
      for (int i = 0; i < sent.size(); i++) {
        deadLetter = outgoing.get(i);
        try {
          long left = Math.max(0, deadline - System.nanoTime());
          var position = sent.get(i).get(left, TimeUnit.NANOSECONDS).getRecordMetadata();
          copies.add(
              new TopicCopy(
                  deadLetter.id(), deadLetter.failedAt(), position.partition(), position.offset()));
          logPublished(deadLetter, position);
        } catch (ExecutionException | TimeoutException e) {
          attempt.rejection = notPublished(deadLetter, e);
        }
      }
    } catch (KafkaException | org.springframework.kafka.KafkaException e) {
      attempt.rejection = notPublished(deadLetter, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return copies;
  }

  /** An immediate rejection, such as an oversized record, fails only that copy. */
  private CompletableFuture<SendResult<byte[], byte[]>> send(
      ProducerRecord<byte[], byte[]> record) {
    try {
      return kafka.send(record);
    } catch (KafkaException | org.springframework.kafka.KafkaException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Dead letters that database functions open have only this line in their story. */
  private static void logPublished(Outgoing deadLetter, RecordMetadata copy) {
    if (Story.isEnabled()) {
      String position = Story.position(copy.topic(), copy.partition(), copy.offset());
      Story.log(
          deadLetter.orderId(),
          deadLetter.eventId(),
          "Published dead letter "
              + deadLetter.id()
              + " ("
              + deadLetter.cause()
              + ") to "
              + position);
    }
  }

  private TaskFailed notPublished(Outgoing deadLetter, Exception e) {
    unpublished.increment();
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
    boolean rejected =
        cause instanceof ApiException
            && !(cause instanceof RetriableException || cause instanceof AuthenticationException);
    return new TaskFailed(
        "Failed to copy dead letter "
            + deadLetter.id()
            + " to "
            + deadLetter.topic()
            + ": "
            + cause,
        !rejected);
  }

  private Outgoing toOutgoing(ResultSet row) throws SQLException {
    Headers headers = StoredHeaders.read(row.getString("headers"));
    String topic = row.getString("origin_topic");
    Integer partition = row.getObject("origin_partition", Integer.class);
    if (topic != null && partition != null) {
      Instant at = instant(row, "origin_at");
      DeadLetterHeaders.putOrigin(
          headers,
          new Origin(topic, partition, row.getLong("origin_offset"), at),
          settings.listener().group());
    }
    DeadLetterHeaders.put(headers, DeadLetterHeaders.CAUSE, row.getString("cause"));
    DeadLetterHeaders.put(headers, DeadLetterHeaders.DETAIL, row.getString("detail"));
    DeadLetterHeaders.put(headers, DeadLetterHeaders.EVENT_ID, row.getString("event_id"));
    DeadLetterHeaders.put(headers, DeadLetterHeaders.ORDER_ID, row.getString("order_id"));
    DeadLetterHeaders.put(headers, DeadLetterHeaders.ATTEMPTS, row.getInt("attempts"));
    DeadLetterHeaders.put(
        headers, DeadLetterHeaders.FIRST_FAILED_AT, instant(row, "first_failed_at"));
    DeadLetterHeaders.put(
        headers, DeadLetterHeaders.LAST_FAILED_AT, instant(row, "last_failed_at"));
    DeadLetterHeaders.put(headers, DeadLetterHeaders.ID, row.getLong("id"));
    return new Outgoing(
        row.getLong("id"),
        row.getObject("order_id", UUID.class),
        row.getObject("event_id", UUID.class),
        row.getString("cause"),
        row.getObject("last_failed_at", OffsetDateTime.class),
        settings.topics().deadLetters(),
        partition,
        row.getBytes("record_key"),
        payload(row),
        headers);
  }

  private byte @Nullable [] payload(ResultSet row) throws SQLException {
    byte[] payload = row.getBytes("payload");
    boolean erased =
        orders.isErased(
            row.getObject("order_id", UUID.class), row.getObject("event_id", UUID.class), payload);
    return erased && payload != null ? ErasedPayload.of(payload) : payload;
  }

  private static Instant instant(ResultSet row, String column) throws SQLException {
    return row.getObject(column, OffsetDateTime.class).toInstant();
  }
}
