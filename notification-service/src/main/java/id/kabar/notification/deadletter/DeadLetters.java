package id.kabar.notification.deadletter;

import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.Rows;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.support.database.SqlFile;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Adds and discards dead letters outside the send loop. */
@Component
public class DeadLetters {

  private static final Logger log = LoggerFactory.getLogger(DeadLetters.class);

  private static final String ADD = SqlFile.read(DeadLetters.class, "add-dead-letter.sql");
  private static final String DISCARD = SqlFile.read(DeadLetters.class, "discard.sql");

  private final JdbcClient jdbc;
  private final QueueMetrics metrics;
  private final Clock clock;

  DeadLetters(JdbcClient jdbc, QueueMetrics metrics, Clock clock) {
    this.jdbc = jdbc;
    this.metrics = metrics;
    this.clock = clock;
  }

  /** Stores a record that is not a valid event. Reading it again changes nothing. */
  public void addUnreadable(ConsumerRecord<byte[], byte @Nullable []> record, String reason) {
    Origin origin = Origin.of(record);
    Instant now = clock.instant();
    String replayed = DeadLetterHeaders.reference(record.headers());
    String reference = replayed != null ? replayed : NewDeadLetter.referenceOf(origin);
    insert(
        new NewDeadLetter(
            reference,
            null,
            DeadLetterHeaders.uuid(record.key()),
            Cause.POISON,
            reason,
            1,
            now,
            now,
            origin,
            null,
            null,
            record.key(),
            record.value(),
            DeadLetterHeaders.original(record.headers())),
        replayed != null);
    metrics.deadLettered(Cause.POISON, 1);
    log.warn("Dead-lettered invalid {}: {}", reference, reason);
  }

  /** Stores a dead letter that another producer wrote to the dead-letter topic. */
  void add(NewDeadLetter deadLetter) {
    insert(deadLetter, true);
  }

  private void insert(NewDeadLetter deadLetter, boolean reopen) {
    jdbc.sql(ADD).param("deadLetter", Rows.of(deadLetter)).param("reopen", reopen).update();
  }

  /**
   * Discards those that are in the state OPEN, audits each, and returns how many there were.
   *
   * @param filter describes the selection; null if the operator named one dead letter
   */
  public int discard(List<Long> ids, String operator, String reason, @Nullable String filter) {
    return jdbc.sql(DISCARD)
        .param("ids", ids.toArray(Long[]::new))
        .param("operator", operator)
        .param("reason", reason)
        .param("filter", filter)
        .query(Integer.class)
        .single();
  }
}
