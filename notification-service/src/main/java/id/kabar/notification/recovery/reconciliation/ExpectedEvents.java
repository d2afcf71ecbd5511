package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.Rows;
import id.kabar.notification.restore.LostEvents;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The events that should cause an email, each with its last known status in the ledger. */
@Component
class ExpectedEvents implements LostEvents {

  static final int BATCH = 500;

  private static final String ADD = SqlFile.read(ExpectedEvents.class, "add-expected-events.sql");
  private static final String ADD_LOST = SqlFile.read(ExpectedEvents.class, "add-lost-events.sql");
  private static final String UPDATE = SqlFile.read(ExpectedEvents.class, "update-statuses.sql");
  private static final String REOPEN = SqlFile.read(ExpectedEvents.class, "reopen-unsent.sql");
  private static final String MARK_RECOVERED =
      SqlFile.read(ExpectedEvents.class, "mark-recovered.sql");
  private static final String WITH_STATUS =
      SqlFile.read(ExpectedEvents.class, "events-with-status.sql");
  private static final String UNREAD_BEFORE =
      SqlFile.read(ExpectedEvents.class, "unread-before.sql");
  private static final String BALANCE = SqlFile.read(ExpectedEvents.class, "balance.sql");
  private static final String PRUNE =
      SqlFile.read(ExpectedEvents.class, "prune-expected-events.sql");
  private static final String PRUNE_COUNTS =
      "delete from expected_event_count where hour < now() - cast(:retention as interval) and events = 0";

  private record NewRow(
      UUID eventId, UUID orderId, String type, Instant occurredAt, EventStatus otherwise) {}

  private record ReviewedRow(UUID eventId, EventStatus otherwise) {}

  private record Count(EventStatus status, long events, long recovered) {}

  private final QueueStatements statements;
  private final String retention;

  ExpectedEvents(QueueStatements statements, NotificationSettings settings) {
    this.statements = statements;
    this.retention = settings.ledger().retention().toString();
  }

  /** Adds the page that was read at {@code cursor}, and moves the cursor to {@code next}. */
  void add(long cursor, long next, List<FeedEvent> events) {
    List<NewRow> rows =
        events.stream()
            .map(
                each ->
                    new NewRow(
                        each.eventId(),
                        each.orderId(),
                        each.type(),
                        each.occurredAt(),
                        each.statusIfNotReceived()))
            .toList();
    statements.update(
        ADD,
        Map.of("cursor", cursor, "next", next, "retention", retention, "events", Rows.of(rows)));
  }

  @Override
  public void expect(List<NewEmail> published) {
    List<NewRow> rows =
        published.stream()
            .filter(each -> each.position().copyOf() == null)
            .map(
                each ->
                    new NewRow(
                        each.envelope().eventId(),
                        each.envelope().orderId(),
                        EventTypes.plainType(each.envelope().type()),
                        each.occurredAt(),
                        EventStatus.UNREAD))
            .toList();
    statements.update(ADD_LOST, Map.of("retention", retention, "events", Rows.of(rows)));
  }

  /**
   * Gives events that are still in {@code status} their status in the ledger, or else the given
   * one.
   *
   * @return how many changed
   */
  int update(EventStatus status, Map<UUID, EventStatus> ifNotInLedger) {
    List<ReviewedRow> rows =
        ifNotInLedger.entrySet().stream()
            .map(each -> new ReviewedRow(each.getKey(), each.getValue()))
            .toList();
    return statements.update(UPDATE, Map.of("status", status.name(), "events", Rows.of(rows)));
  }

  /** Reopens sent events whose provider has since reported that it did not send the email. */
  void reopenUnsent() {
    statements.update(REOPEN, Map.of());
  }

  /** Returns those that are still missing. The caller must queue them in the same transaction. */
  Set<UUID> markRecovered(List<UUID> ids) {
    return Set.copyOf(ids(MARK_RECOVERED, Map.of("ids", ids.toArray(UUID[]::new))));
  }

  /** Lists events in a status that is not final, oldest first. */
  List<ExpectedEvent> withStatus(EventStatus status, @Nullable ExpectedEvent after, int limit) {
    return statements.query(
        WITH_STATUS,
        Map.of(
            "status",
            status.name(),
            "afterTime",
            after == null ? "-infinity" : after.occurredAt().toString(),
            "afterId",
            after == null ? new UUID(0, 0) : after.eventId(),
            "limit",
            limit),
        (row, _) ->
            new ExpectedEvent(
                row.getObject("event_id", UUID.class),
                row.getObject("order_id", UUID.class),
                row.getString("type"),
                row.getObject("occurred_at", OffsetDateTime.class).toInstant()));
  }

  /** A batch of the events that were known to be published before that time. */
  List<UUID> unreadBefore(Instant time) {
    return ids(UNREAD_BEFORE, Map.of("time", time.toString(), "limit", BATCH));
  }

  Balance balance(@Nullable Instant from, @Nullable Instant to) {
    List<Count> counts =
        statements.query(
            BALANCE,
            Map.of(
                "from",
                Objects.toString(from, "-infinity"),
                "to",
                Objects.toString(to, "infinity"),
                "statuses",
                Stream.of(EventStatus.values()).map(Enum::name).toArray(String[]::new)),
            (row, _) ->
                new Count(
                    EventStatus.valueOf(row.getString("status")),
                    row.getLong("events"),
                    row.getLong("recovered")));
    return new Balance(
        from,
        to,
        sum(counts, EventStatus.values()),
        sum(counts, EventStatus.SENT),
        sum(counts, EventStatus.UNPUBLISHED, EventStatus.UNREAD, EventStatus.QUEUED),
        sum(counts, EventStatus.DEAD_LETTER),
        sum(counts, EventStatus.DISCARDED, EventStatus.ERASED),
        sum(counts, EventStatus.MISSING),
        sum(counts, EventStatus.UNPUBLISHED),
        sum(counts, EventStatus.UNREAD),
        sum(counts, EventStatus.QUEUED),
        sum(counts, EventStatus.DISCARDED),
        sum(counts, EventStatus.ERASED),
        counts.stream().mapToLong(Count::recovered).sum());
  }

  /** Deletes a batch of expired events with a final status; returns whether there may be more. */
  boolean prune() {
    int deleted = statements.update(PRUNE, Map.of("retention", retention, "limit", BATCH));
    if (deleted > 0) {
      statements.update(PRUNE_COUNTS, Map.of("retention", retention));
    }
    return deleted == BATCH;
  }

  private static long sum(List<Count> counts, EventStatus... statuses) {
    return counts.stream()
        .filter(count -> List.of(statuses).contains(count.status()))
        .mapToLong(Count::events)
        .sum();
  }

  private List<UUID> ids(String sql, Map<String, ?> parameters) {
    return statements.query(sql, parameters, (row, _) -> row.getObject("event_id", UUID.class));
  }
}
