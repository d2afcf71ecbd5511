package id.kabar.notification.inbox;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.notification.deadletter.DeadLetterRules;
import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.OrderPosition;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.ReportKey;
import id.kabar.notification.event.Rows;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.Overdue;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import id.kabar.support.logging.Story;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.stereotype.Component;

/**
 * Enqueues each event once, however often Kafka delivers it (guarantee K-3): an event that is
 * waiting, sent, dead-lettered or discarded is not added again.
 */
@Component
public class Inbox {

  private static final String ENQUEUE = SqlFile.read(Inbox.class, "enqueue.sql");
  private static final String OVERDUE = SqlFile.read(Inbox.class, "overdue-emails.sql");
  private static final String BACKLOG = SqlFile.read(Inbox.class, "backlog.sql");
  private static final String PENDING = SqlFile.read(Inbox.class, "pending.sql");
  private static final String RESET_DUE_TIMES = SqlFile.read(Inbox.class, "reset-due-times.sql");

  /**
   * @param addedIds empty unless the story is logged
   */
  private record Enqueued(int added, int withheld, List<UUID> addedIds) {}

  private final QueueStatements statements;
  private final QueueMetrics metrics;
  private final DeadLetterRules rules;

  Inbox(QueueStatements statements, QueueMetrics metrics, DeadLetterRules rules) {
    this.statements = statements;
    this.metrics = metrics;
    this.rules = rules;
  }

  /** Adds emails, in the caller's transaction if there is one. Returns how many were new. */
  public int enqueue(List<NewEmail> emails) {
    List<Row> rows =
        IntStream.range(0, emails.size()).mapToObj(i -> row(i, emails.get(i))).toList();
    boolean story = Story.isEnabled();
    Enqueued enqueued =
        statements
            .query(
                ENQUEUE,
                Map.of("emails", Rows.of(rows), "story", story),
                (row, _) ->
                    new Enqueued(
                        row.getInt("added"),
                        row.getInt("withheld"),
                        story ? List.of((UUID[]) row.getArray("added_ids").getArray()) : List.of()))
            .getFirst();
    metrics.duplicates((long) emails.size() - enqueued.added());
    metrics.deadLettered(Cause.OUTCOME_UNKNOWN, enqueued.withheld());
    if (story) {
      logArrivals(emails, enqueued.addedIds());
    }
    return enqueued.added();
  }

  /** Of several records with one event id, the statement adds the first. */
  private static void logArrivals(List<NewEmail> emails, List<UUID> addedIds) {
    Set<UUID> added = new HashSet<>(addedIds);
    for (NewEmail email : emails) {
      Envelope event = email.envelope();
      Origin origin = email.origin();
      String what = email.position().copyOf() == null ? "the email" : "the shop's copy";
      String from =
          origin == null
              ? ""
              : " from " + Story.position(origin.topic(), origin.partition(), origin.offset());
      Story.log(
          event.orderId(),
          event.eventId(),
          added.remove(event.eventId())
              ? "Queued " + what + from
              : "Skipped a duplicate" + from + "; its event id is already known");
    }
  }

  /**
   * An email as the row type {@code new_email} has it.
   *
   * @param takenAt no server applied its row of the shop's outbox earlier
   * @param recoveredFrom set if order-service had lost that row
   * @param replayed whether version 0.1.0 republished it from a dead letter
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Row(
      int place,
      UUID eventId,
      UUID orderId,
      String type,
      Instant occurredAt,
      @Nullable Instant reportedAt,
      @Nullable Instant takenAt,
      @Nullable Instant recoveredFrom,
      @JsonUnwrapped OrderPosition position,
      boolean replayed,
      @Nullable UUID reportKey,
      @Nullable Origin origin,
      byte @Nullable [] recordKey,
      byte[] payload,
      String headers) {}

  private static Row row(int place, NewEmail email) {
    Envelope event = email.envelope();
    return new Row(
        place,
        event.eventId(),
        event.orderId(),
        event.type(),
        email.occurredAt(),
        StoredHeaders.text(email.headers(), "kabar-ignore-reported-time") == null
            ? email.reportedAt()
            : null,
        StoredEvent.parseTime(StoredHeaders.text(email.headers(), "kabar-taken-at")),
        StoredEvent.parseTime(StoredHeaders.text(email.headers(), "kabar-recovered-from")),
        email.position(),
        DeadLetterHeaders.reference(email.headers()) != null,
        ReportKey.of(event),
        email.origin(),
        email.recordKey(),
        event.data(),
        DeadLetterHeaders.original(email.headers()));
  }

  /** Reads the whole table once. */
  public Backlog backlog() {
    return statements
        .query(
            BACKLOG,
            Map.of(),
            (row, _) ->
                new Backlog(
                    row.getLong("emails"),
                    Duration.ofMillis(row.getLong("oldest")),
                    Duration.ofMillis(row.getLong("overdue"))))
        .getFirst();
  }

  public PendingEmails pending() {
    var mapper = new DataClassRowMapper<>(PendingEmails.class);
    return statements.query(PENDING, rules.parameters(), mapper).getFirst();
  }

  /** The emails that have waited for longer than this, for a cause that others share. */
  public Overdue overdueFor(Duration time, boolean primarySuspended) {
    return statements
        .query(
            OVERDUE,
            Map.of("time", time.toString(), "suspended", primarySuspended),
            new DataClassRowMapper<>(Overdue.class))
        .getFirst();
  }

  /**
   * Makes emails due whose due time was written before the database's clock was set back.
   *
   * @param maxDelay the longest delay of a retry, except after a shared refusal
   * @param idempotent whether the provider supports idempotency keys
   * @return the number of such emails
   */
  public int resetDueTimes(Duration maxDelay, boolean idempotent) {
    return statements.update(
        RESET_DUE_TIMES,
        Map.of(
            "maxDelay",
            maxDelay.toString(),
            "maxSharedPause",
            FailedCalls.MAX_PAUSE.toString(),
            "idempotent",
            idempotent));
  }
}
